package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Target;
import io.paddock.testsupport.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Three voters of one contender, each a {@link BenchedServer}. Owned by the workload, which closes it. */
final class BenchedEnsemble implements AutoCloseable {
    private static final int MEMBERS = 3;

    private final List<BenchedServer> members = new ArrayList<>();

    /** Not started. */
    BenchedEnsemble(Contender contender, Options options) throws IOException {
        for (int sid = 1; sid <= MEMBERS; sid++) {
            BenchedServer member = new BenchedServer(contender, options);
            member.becomeMember(sid);
            members.add(member);
        }
        Iterator<Integer> ports = FreePorts.some(2 * MEMBERS).iterator();
        for (int sid = 1; sid <= MEMBERS; sid++) {
            String line = "127.0.0.1:" + ports.next() + ":" + ports.next();
            for (BenchedServer member : members) {
                member.config("server." + sid, line);
            }
        }
    }

    /** Returns when all serve. */
    void start() throws IOException {
        for (BenchedServer member : members) {
            member.launch();
        }
        for (BenchedServer member : members) {
            member.awaitServed();
        }
    }

    List<BenchedServer> members() {
        return members;
    }

    List<Target> targets() {
        return members.stream().map(member -> Target.plain(member.port())).toList();
    }

    BenchedServer leader() throws IOException {
        for (BenchedServer member : members) {
            if (member.leads()) {
                return member;
            }
        }
        throw new IOException("the ensemble has no leader");
    }

    BenchedServer follower() throws IOException {
        return members.get(members.get(0).leads() ? 1 : 0);
    }

    @Override
    public void close() throws IOException {
        for (BenchedServer member : members) {
            member.close();
        }
    }
}
