package io.paddock.simulation;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.serving.ServingOptions;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** An ensemble and its clients on one clock. A scenario or a {@link RandomRun} adds the faults. */
final class Simulation {

    private static final long DRAIN_MS = 10_000;
    /** Enough for a frame to reach the other end, without faults. */
    private static final long DELIVERY_MS = 100;

    private static final long VIGIL_MS = 50;

    private final Luck luck;
    private final Agenda agenda = new Agenda();
    private final Trace trace;
    private final TreeMap<Long, SimPeer> peers = new TreeMap<>();
    private final List<Vigil> vigils = new ArrayList<>();
    private final SimWorld world;
    private long steps;

    /** With options of one's own instead of drawn ones. */
    Simulation(long seed, int voters, int observers, ZabOptions zab, Trace.Told told) {
        this(seed, Members.majority(voters, observers), 0, Variant.USUAL, ServerOptions.of(zab), told);
    }

    /** With joiners its members may change: so many servers are there from the start that are none yet. */
    static Simulation staged(
            long seed, Ensemble members, int joiners, Variant variant, ZabOptions zab, Trace.Told told) {
        return new Simulation(seed, members, joiners, variant, ServerOptions.of(zab), told);
    }

    /** @param joiners servers beside the members; 0 for members that do not change */
    Simulation(long seed, Ensemble ensemble, int joiners, Variant variant, ServerOptions drawn, Trace.Told told) {
        this(seed, ensemble, joiners, variant, drawn, told, false);
    }

    /** Returns a simulation with a {@link ForkingWitness}. */
    static Simulation withForks(long seed, Ensemble members, ServerOptions options, Trace.Told told) {
        return new Simulation(seed, members, 0, Variant.USUAL, options, told, true);
    }

    private Simulation(
            long seed,
            Ensemble ensemble,
            int joiners,
            Variant variant,
            ServerOptions drawn,
            Trace.Told told,
            boolean forks) {
        this.luck = new Luck(seed);

        this.trace = new Trace(agenda, told);
        TreeMap<Long, Party> parties = new TreeMap<>();
        SimNetwork network = new SimNetwork(agenda, luck.fork(), parties);
        Witness witness = forks
                ? new ForkingWitness(ensemble, parties)
                : new Witness(variant.deciders(ensemble), joiners > 0, parties);
        Workload workload = new Workload(peers, witness);
        this.world = new SimWorld(
                agenda,
                trace,
                network,
                witness,
                workload,
                ensemble,
                joiners > 0,
                variant,
                drawn.zab(),
                drawn.recentMax(),
                drawn.recentBytesMax(),
                drawn.recentBytesMost(),
                IdleTicks.areSkippedWith(seed));
        for (long sid = 1; sid <= ensemble.peers().size() + joiners; sid++) {
            peers.put(sid, new SimPeer(sid, world, luck.fork()));
        }
        parties.putAll(peers);
        peers.values().forEach(peer -> vigils.add(new Vigil(peer, world)));
        watch();
    }

    private void watch() {
        vigils.forEach(Vigil::look);
        agenda.after(VIGIL_MS, this::watch);
    }

    Trace trace() {
        return trace;
    }

    SimPeer peer(long sid) {
        return peers.get(sid);
    }

    TreeMap<Long, SimPeer> peers() {
        return peers;
    }

    SimWorld world() {
        return world;
    }

    Agenda agenda() {
        return agenda;
    }

    /** Starts random clients. Call it before the servers start. */
    void clients(int count, ClientBudgets budgets, double largeValueChance) {
        world.workload().useClientPorts(budgets);
        world.workload().start(count, largeValueChance, luck.fork(), world);
    }

    /** Call it before the servers start. */
    void allowReadOnlyMode() {
        peers.values()
                .forEach(peer -> peer.serveWith(
                        new ServingOptions(true, true, world.zabOptions().tickMs())));
    }

    void bootAll() {
        for (SimPeer peer : peers.values()) {
            agenda.after(luck.between(0, 500), peer::boot);
        }
    }

    /** Lets time pass. */
    void run(long ms) {
        long end = agenda.nowMs() + ms;
        while (agenda.step(end)) {
            steps++;
            if (steps % 512 == 0) {
                lookAround();
            }
        }
    }

    /** Lets time pass until something is so. */
    boolean runUntil(long msMax, BooleanSupplier condition) {
        long end = agenda.nowMs() + msMax;
        while (!condition.getAsBoolean()) {
            if (!agenda.step(end)) {
                return condition.getAsBoolean();
            }
            steps++;
        }
        return true;
    }

    void lookAround() {
        for (SimPeer peer : peers.values()) {
            if (peer.serves()) {
                world.witness().lookAtEphemerals(peer, peer.tree());
            }
        }
    }

    // The end.

    void requireLiveSessions(long faultsEndedMs, long healthyMs) {
        List<String> lost = world.workload().lostSessions(faultsEndedMs, healthyMs);
        if (!lost.isEmpty()) {
            throw new Broken("L6", "sessions expire although their clients live: " + lost);
        }
    }

    /** The clients stop sending. They must get all responses (C10) and events (C7), and leave all budgets complete (C9). */
    void drainClients() {
        if (world.workload().budgets() == null) {
            return;
        }
        world.workload().heal();
        world.workload().clients().forEach(SimClient::stop);
        drain(world.workload().clients().stream().map(SimClient::session).toList());
    }

    void awaitResponses(List<ClientSession> sessions) {
        if (!runUntil(DRAIN_MS, () -> sessions.stream().allMatch(ClientSession::isIdle))) {
            ClientSession waiting = sessions.stream()
                    .filter(session -> !session.isIdle())
                    .findFirst()
                    .orElseThrow();
            throw new Broken("C10", DRAIN_MS + " ms after the last request, " + waiting.describeUnanswered());
        }
    }

    void drain(List<ClientSession> sessions) {
        awaitResponses(sessions);
        run(DELIVERY_MS);
        Map<SimPeer, Long> applied = new HashMap<>();
        peers.values().stream()
                .filter(SimPeer::serves)
                .forEach(peer -> applied.put(peer, peer.tree().lastZxid()));
        run(DELIVERY_MS);
        for (ClientSession session : sessions) {
            if (session.isEstablished()) {
                session.requireEventsUpTo(applied.getOrDefault(session.socket().peer(), 0L));
            }
            session.disconnect();
        }
        run(DELIVERY_MS);
        runUntil(
                DRAIN_MS,
                () -> peers.values().stream()
                        .filter(SimPeer::serves)
                        .noneMatch(peer -> peer.process().clientPort().hasWritesLeft()));
        world.workload().committed().catchUp();
        peers.values().stream()
                .filter(SimPeer::serves)
                .forEach(peer -> peer.process().clientPort().requireBudgetsReturned());
    }

    /** These sessions have been silent for longer than their timeouts. The local ones among them must have expired (LS3). */
    void requireExpired(List<ClientSession> sessions) {
        for (ClientSession session : sessions) {
            SimPeer home = peers.values().stream()
                    .filter(session.scope()::isHome)
                    .findFirst()
                    .orElse(null);
            if (home != null && !session.isExpired() && !session.scope().isGlobal()) {
                session.connect(home, 0);
                awaitResponses(List.of(session));
                if (session.isEstablished()) {
                    throw new Broken("LS3", session + " resumes a local session long after its timeout");
                }
            }
        }
    }

    void expect(String property, long ms, BooleanSupplier condition, String complaint) {
        if (!runUntil(ms, condition)) {
            StringBuilder roles = new StringBuilder();
            peers.values()
                    .forEach(peer -> roles.append("; ")
                            .append(peer)
                            .append(' ')
                            .append(peer.isUp() ? peer.replicaRole() : "down")
                            .append(' ')
                            .append(peer.logged()));
            throw new Broken(property, complaint + " after " + ms + " ms" + roles);
        }
    }
}
