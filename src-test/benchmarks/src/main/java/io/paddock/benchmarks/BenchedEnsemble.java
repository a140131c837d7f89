package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Target;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.network.HighLatencyNetwork;
import io.paddock.testsupport.network.NamespaceNetwork;
import io.paddock.testsupport.network.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Three voters of one contender, or as many as {@code paddock.voters} says, each a {@link BenchedServer}. Owned by the workload, which closes it. */
public final class BenchedEnsemble implements AutoCloseable {
    private static final int MEMBERS = Integer.getInteger("paddock.voters", 3);

    private final List<BenchedServer> members = new ArrayList<>();
    private final HighLatencyNetwork lines;

    /** Not started. */
    public BenchedEnsemble(Contender contender, Options options) throws IOException {
        lines = new HighLatencyNetwork(Duration.ofNanos(Math.round(options.lineMs() * 1e6)));
        addMembers(contender, options, MEMBERS, options.lineMs() > 0 ? lines : Network.LOOPBACK);
    }

    /** Not started. Each voter runs in its namespace. The caller closes the namespaces. */
    BenchedEnsemble(Contender contender, Options options, int voters, NamespaceNetwork namespaces, boolean byLines)
            throws IOException {
        lines = new HighLatencyNetwork(namespaces);
        addMembers(contender, options, voters, byLines ? lines : namespaces);
        members.forEach(member -> member.placeIn(namespaces));
    }

    private void addMembers(Contender contender, Options options, int voters, Network network) throws IOException {
        for (int sid = 1; sid <= voters; sid++) {
            BenchedServer member = new BenchedServer(contender, options);
            member.becomeMember(sid);
            members.add(member);
        }
        Iterator<Integer> ports = FreePorts.some(2 * voters).iterator();
        for (int sid = 1; sid <= voters; sid++) {
            int quorumPort = ports.next();
            int electionPort = ports.next();
            for (int at = 1; at <= voters; at++) {
                members.get(at - 1).config("server." + sid, network.line(at, sid, quorumPort, electionPort));
            }
        }
    }

    /** Adds a line to the configuration of each server. */
    void config(String key, String value) {
        members.forEach(member -> member.config(key, value));
    }

    /** Only with lines. */
    void cutOff(BenchedServer member, Duration outage) {
        lines.cutOff(members.indexOf(member) + 1L, outage);
    }

    /** Only with lines. */
    void setRoundTrip(Duration roundTrip) {
        lines.setRoundTrip(roundTrip);
    }

    /** Returns when all serve. */
    public void start() throws IOException {
        for (BenchedServer member : members) {
            member.launch();
        }
        for (BenchedServer member : members) {
            member.awaitServed();
        }
    }

    public List<BenchedServer> members() {
        return members;
    }

    List<Target> targets() {
        return members.stream().map(member -> Target.plain(member.port())).toList();
    }

    public BenchedServer leader() throws IOException {
        for (BenchedServer member : members) {
            if (member.leads()) {
                return member;
            }
        }
        throw new IOException("the ensemble has no leader");
    }

    public BenchedServer follower() throws IOException {
        return members.get(members.get(0).leads() ? 1 : 0);
    }

    @Override
    public void close() throws IOException {
        for (BenchedServer member : members) {
            member.close();
        }
        lines.close();
    }
}
