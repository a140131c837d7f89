package io.paddock.benchmarks;

import io.paddock.benchmarks.line.Line;
import io.paddock.benchmarks.line.Site;
import io.paddock.benchmarks.load.Target;
import io.paddock.testsupport.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Three voters of one contender, each a {@link BenchedServer}. Owned by the workload, which closes it. */
final class BenchedEnsemble implements AutoCloseable {
    private static final int MEMBERS = 3;

    private final List<BenchedServer> members = new ArrayList<>();
    private final List<Site> sites = Stream.generate(Site::new).limit(MEMBERS).toList();
    private final List<Line> lines = new ArrayList<>();

    /** Not started. */
    BenchedEnsemble(Contender contender, Options options) throws IOException {
        this(contender, options, options.lineMs() > 0);
    }

    /** The same, with lines that can fail also where they need not be long. */
    static BenchedEnsemble withLines(Contender contender, Options options) throws IOException {
        return new BenchedEnsemble(contender, options, true);
    }

    private BenchedEnsemble(Contender contender, Options options, boolean byLines) throws IOException {
        for (int sid = 1; sid <= MEMBERS; sid++) {
            BenchedServer member = new BenchedServer(contender, options);
            member.becomeMember(sid);
            members.add(member);
        }
        Duration roundTrip = Duration.ofNanos(Math.round(options.lineMs() * 1e6));
        Iterator<Integer> ports = FreePorts.some(2 * MEMBERS).iterator();
        for (int far = 0; far < MEMBERS; far++) {
            List<Integer> quorumAndElection = List.of(ports.next(), ports.next());
            for (int near = 0; near < MEMBERS; near++) {
                StringBuilder address = new StringBuilder("127.0.0.1");
                for (int port : quorumAndElection) {
                    address.append(':').append(byLines && near != far ? line(near, far, port, roundTrip) : port);
                }
                members.get(near).config("server." + (far + 1), address.toString());
            }
        }
    }

    /** Answers its port. */
    private int line(int near, int far, int target, Duration roundTrip) throws IOException {
        Line line = new Line(sites.get(near), sites.get(far), target, roundTrip);
        lines.add(line);
        return line.port();
    }

    Site siteOf(BenchedServer member) {
        return sites.get(members.indexOf(member));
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
        for (Line line : lines) {
            line.close();
        }
    }
}
