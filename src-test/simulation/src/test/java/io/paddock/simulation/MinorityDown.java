package io.paddock.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Checks L10: a bare quorum elects a leader while all other servers are dead or hung. */
final class MinorityDown {

    /** For elections and the pauses between them, after any wait for a hung server. */
    private static final long ELECTION_MS_MAX = 15_000;

    private final Simulation simulation;
    private final Collection<SimPeer> servers;
    private final Luck luck;

    MinorityDown(Simulation simulation, Luck luck) {
        this.simulation = simulation;
        this.servers = simulation.peers().values();
        this.luck = luck;
    }

    /** Stops servers, the leader first, and brings them back afterwards. Returns how long the election took, if there was one. */
    OptionalLong requireLeader() {
        List<SimPeer> running = new ArrayList<>(servers);
        running.removeIf(SimPeer::isBlank);
        List<SimPeer> stopped = new ArrayList<>();
        long limitMs = simulation.world().zabOptions().initLimitMs() * 10 / 9 + ELECTION_MS_MAX;
        for (SimPeer victim : inOrderOfFailure()) {
            if (suffice(running.stream().filter(server -> server != victim).toList())) {
                running.remove(victim);
                stopped.add(victim);
                stop(victim, limitMs);
            }
        }
        long startMs = simulation.agenda().nowMs();
        if (!stopped.isEmpty()) {
            simulation.trace().line(0, () -> "only " + running + " run");
            simulation.expect(
                    "L10",
                    limitMs,
                    // A reconfig request that was still in flight can make the stopped servers necessary.
                    () -> servers.stream().anyMatch(server -> !stopped.contains(server) && leads(server, running))
                            || !areQuorum(running),
                    running + " have no leader");
        }
        for (SimPeer server : stopped) {
            server.keepDown(false);
            server.pause(0);
            server.boot();
        }
        long tookMs = simulation.agenda().nowMs() - startMs;
        return tookMs == 0 ? OptionalLong.empty() : OptionalLong.of(tookMs);
    }

    private List<SimPeer> inOrderOfFailure() {
        int offset = luck.below(servers.size());
        return servers.stream()
                .sorted(Comparator.comparing((SimPeer server) -> !server.listens())
                        .thenComparingLong(server -> (server.sid() + offset) % servers.size()))
                .toList();
    }

    private void stop(SimPeer victim, long ms) {
        victim.keepDown(true);
        if (!victim.isUp() || luck.chance(0.4)) {
            victim.kill("it is in the minority");
        } else if (luck.chance(0.3)) {
            victim.vanish();
        } else {
            victim.pause(ms + 1);
        }
    }

    /** Whether these are a quorum of every configuration that any server knows, and discovery does not need all voters. */
    private boolean suffice(List<SimPeer> running) {
        return areQuorum(running) && servers.stream().noneMatch(SimPeer::needsAllVoters);
    }

    private boolean areQuorum(List<SimPeer> running) {
        List<Long> sids = running.stream().map(SimPeer::sid).toList();
        return servers.stream().allMatch(server -> server.quorums().isQuorum(sids::contains));
    }

    /** The leader itself need not be among these servers: a voter with a shortened log may lead them. */
    private boolean leads(SimPeer leader, List<SimPeer> running) {
        return leader.leads()
                && leader.quorums()
                        .isQuorum(sid -> running.contains(simulation.peer(sid))
                                && simulation.peer(sid).serves());
    }
}
