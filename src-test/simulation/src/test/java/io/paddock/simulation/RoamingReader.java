package io.paddock.simulation;

import io.paddock.server.ensemble.BothEnsembles;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;

/**
 * Keeps a {@link SteadyReader} at a random server during the faults of a run, and decides from those faults when C13 applies. It often leaves a
 * session behind, so that sessions expire during the faults.
 */
final class RoamingReader {

    /** A fault counts for this long, so that none fits between two checks. */
    private static final long RECENT_MS = 2 * SteadyReader.INTERVAL_MS;

    private final String name;
    private final SimWorld world;
    private final Luck luck;

    /** Null before the first connection. */
    private SteadyReader reader;

    RoamingReader(String name, SimWorld world, Luck luck) {
        this.name = name;
        this.world = world;
        this.luck = luck;
    }

    void start() {
        world.agenda().after(luck.between(500, 1_500), () -> {
            if (world.workload().isDisturbed()) {
                if (reader == null || reader.isStopped() || luck.chance(0.1)) {
                    move();
                }
                start();
            }
        });
    }

    void stop() {
        if (reader != null) {
            reader.stop();
        }
    }

    private void move() {
        Workload workload = world.workload();
        SimPeer server = workload.peers().get(luck.between(1, workload.peers().size()));
        if (!server.serves()) {
            return;
        }
        stop();
        ClientSession session =
                new ClientSession(name, world, luck.fork(), SteadyReader.timeoutMs(world), ClientSession.ANYBODY);
        session.connect(server, luck.below(workload.budgets().loops()));
        reader = new SteadyReader(world, session, new Visit(session)::deservesService);
        reader.start();
    }

    private final class Visit {
        private final ClientSession session;
        private final SimSocket socket;
        private EnsembleRole lastRole;

        Visit(ClientSession session) {
            this.session = session;
            this.socket = session.socket();
        }

        /** S12 and G6 check that the reader's own session does not expire without need. */
        boolean deservesService() {
            EnsembleRole before = lastRole;
            lastRole = socket.peer().replicaRole();
            return lastRole.equals(before)
                    && !socket.mayBeClosedByOperator()
                    && !world.workload().wasExpiryProposed(session.id())
                    && reachesQuorum(socket.peer());
        }
    }

    /** Disks play no part. A server that imitates ZooKeeper promises nothing. */
    private boolean reachesQuorum(SimPeer server) {
        if (server == null || !runs(server) || server.space().imitatesZooKeeper()) {
            return false;
        } else if (!server.leads()) {
            return reachesQuorum(masterOf(server));
        }
        return BothEnsembles.inForce(server.ensemble(), server.proposed())
                .isQuorum(sid ->
                        sid == server.sid() || follows(world.workload().peers().get(sid), server));
    }

    private boolean follows(SimPeer voter, SimPeer leader) {
        return runs(voter) && voter.replicaRole() instanceof Following && leader.equals(masterOf(voter));
    }

    private boolean runs(SimPeer server) {
        return server.serves() && server.pausedUntilMs() < world.agenda().nowMs() - RECENT_MS;
    }

    /** Returns the server at the other end of the learner's link, or null if that link has recently had a fault. */
    private SimPeer masterOf(SimPeer learner) {
        long link = ((InSync) learner.replicaRole()).link();
        return world.network().hasWorkedFor(link, RECENT_MS)
                        && world.network().otherEnd(learner.sid(), link) instanceof SimPeer master
                ? master
                : null;
    }
}
