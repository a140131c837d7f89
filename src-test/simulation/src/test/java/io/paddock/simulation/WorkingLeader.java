package io.paddock.simulation;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Following;
import java.util.ArrayList;
import java.util.List;

/**
 * Observes when the ensemble has a working leader, from the servers' roles and the injected faults. A leader works while it runs, and a quorum of
 * running voters follows it over connections that pass packets. It does not matter what the servers have noticed.
 */
final class WorkingLeader {
    static final long SAMPLE_MS = 10;

    /** At each sample, a listener first learns what has changed. */
    interface Listener {
        /** The leader has stopped working. */
        void onOutage();

        /** A newly elected leader works for the first time. */
        void onFailover();

        void onSample();
    }

    private final SimWorld world;
    private final List<Listener> listeners = new ArrayList<>();

    private SimPeer leader;
    private EnsembleRole lastLeadership;
    private boolean stopped;

    private WorkingLeader(SimWorld world) {
        this.world = world;
    }

    static WorkingLeader observe(SimWorld world) {
        WorkingLeader working = new WorkingLeader(world);
        working.sample();
        return working;
    }

    void add(Listener listener) {
        listeners.add(listener);
    }

    void stop() {
        stopped = true;
    }

    /** Null during an outage. */
    SimPeer server() {
        return leader;
    }

    /** Whether that voter is the working leader, or gets its heartbeats. */
    boolean reaches(SimPeer voter) {
        return leader != null && reaches(leader, voter);
    }

    /** A heartbeat interval and a round trip. Servers cannot tell more exactly when an outage began or ended. */
    long heartbeatMs() {
        return world.zabOptions().pingMs() + world.network().roundTripMsMax() + SAMPLE_MS;
    }

    private void sample() {
        if (stopped) {
            return;
        }
        SimPeer before = leader;
        leader = world.workload().peers().values().stream()
                .filter(this::works)
                .findFirst()
                .orElse(null);
        if (before != null && !before.equals(leader)) {
            world.trace().line(before.sid(), () -> "stops working as the leader");
            listeners.forEach(Listener::onOutage);
        }
        if (leader != null && !leader.equals(before)) {
            world.trace().line(leader.sid(), () -> "starts working as the leader");
        }
        if (leader != null && !leader.replicaRole().equals(lastLeadership)) {
            lastLeadership = leader.replicaRole();
            listeners.forEach(Listener::onFailover);
        }
        listeners.forEach(Listener::onSample);
        world.agenda().after(SAMPLE_MS, this::sample);
    }

    private boolean works(SimPeer server) {
        return server.leads()
                && !server.pauses()
                && world.ensemble()
                        .isQuorum(
                                sid -> reaches(server, world.workload().peers().get(sid)));
    }

    private boolean reaches(SimPeer server, SimPeer voter) {
        return voter.equals(server)
                || (voter.isUp()
                        && !voter.pauses()
                        && voter.replicaRole() instanceof Following following
                        && following.leaderSid() == server.sid()
                        && world.network().passesPackets(following.link()));
    }
}
