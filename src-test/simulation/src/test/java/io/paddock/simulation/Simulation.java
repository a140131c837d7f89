package io.paddock.simulation;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.serving.ServingOptions;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.testsupport.history.Linearizability;
import io.paddock.testsupport.history.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** One run: an ensemble, its faults, its clients. Everything follows from the seed. */
final class Simulation {

    private static final long TICK_MS = ServerOptions.TICK_MS;
    private static final long LONGEST_SESSION_MS = 8_000;
    /** By a clock that is slow, and decided at a tick. */
    private static final long LONGEST_SILENCE_MS = LONGEST_SESSION_MS * 10 / 9 + 2 * TICK_MS;

    private static final int SEARCH_STEPS_MAX = 200_000;
    private static final long FAULTS_MS = 60_000;
    private static final long HEALTHY_WITHIN_MS = 20_000;
    private static final long DRAIN_MS = 10_000;
    /** Enough for a frame to reach the other end, without faults. */
    private static final long DELIVERY_MS = 100;

    private static final long VIGIL_MS = 50;
    /** In one direction, in an ensemble with nothing to do: PINGs go twice in a tick, and the last sessions expire. */
    private static final int PACKETS_IN_IDLE_SECOND_MAX = 2 * (int) (1_000 / TICK_MS) + 100;

    private final Luck luck;
    /** Separate from {@link #luck}, so that a seed draws the same other faults with and without transfers. */
    private final Luck transfers;

    private final Agenda agenda = new Agenda();
    private final Trace trace;
    private final TreeMap<Long, SimPeer> peers = new TreeMap<>();
    private final List<Vigil> vigils = new ArrayList<>();
    private final SimWorld world;
    private MemberShuffle shuffle;
    /** Null in a run in which no file is edited. */
    private Rollout rollout;

    /** Null in a run without space limits. */
    private SpaceFaults space;

    /** Null in a run without planned stops and drains. */
    private MaintenanceFaults maintenance;

    /** Production has parts of megabytes, so tiny parts are a fault that ends with the others. */
    private boolean hasTinyLogParts;

    private FaultPlan faults = FaultPlan.NONE;
    private boolean faultsOn;
    private boolean undecided;
    private long steps;

    Simulation(long seed, int voters, int observers, Trace.Told told) {
        this(seed, Members.majority(voters, observers), Variant.USUAL, told);
    }

    private Simulation(long seed, Ensemble ensemble, Variant variant, Trace.Told told) {
        this(seed, ensemble, 0, variant, ServerOptions.draw(new Luck(seed ^ 0x5eed)), told);
    }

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
    private Simulation(
            long seed, Ensemble ensemble, int joiners, Variant variant, ServerOptions drawn, Trace.Told told) {
        this.luck = new Luck(seed);
        this.transfers = new Luck(seed ^ 0x74a5);
        this.trace = new Trace(agenda, told);
        TreeMap<Long, Party> parties = new TreeMap<>();
        SimNetwork network = new SimNetwork(agenda, luck.fork(), parties);
        Witness witness = new Witness(variant.deciders(ensemble), joiners > 0, parties);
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
                drawn.recentBytesMost());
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

    /** An ensemble of a size, with faults and clients, that the seed chooses. */
    static Simulation of(long seed, Trace.Told told) {
        Simulation simulation = near(seed, told);
        Luck lines = new Luck(seed ^ 0x11e5);
        simulation.world.network().lengthen(lines.chance(0.5) ? lines.between(1, 10) : 0);
        Luck readers = new Luck(seed ^ 0x4ead);
        if (readers.chance(0.3)) {
            simulation.peers.values().forEach(peer -> peer.longReaders().comeBy(readers.fork()));
        }
        if (new Luck(seed ^ 0xc105).chance(0.25)) {
            simulation.peers.values().forEach(peer -> peer.closesConnections(0.3));
        }
        Luck heaps = new Luck(seed ^ 0x4ea9);
        if (heaps.chance(0.3)) {
            simulation.peers.values().forEach(peer -> peer.allowWaiting(heaps.between(4_000, 20_000)));
        }
        Luck parts = new Luck(seed ^ 0x9a47);
        simulation.hasTinyLogParts = parts.chance(0.7);
        if (simulation.hasTinyLogParts) {
            simulation.peers.values().forEach(peer -> peer.storage().limitLogParts(parts.between(1, 8_000)));
        }
        Luck operator = new Luck(seed ^ 0xd4a1);
        if (operator.chance(0.4)) {
            simulation.maintenance = new MaintenanceFaults(simulation.world, operator);
            simulation.maintenance.start();
        }
        Luck limits = new Luck(seed ^ 0x5ace);
        if (limits.chance(0.3)) {
            simulation.space = new SpaceFaults(simulation, limits);
            simulation.space.start();
        }
        Luck modes = new Luck(seed ^ 0x10ca1);
        if (simulation.space == null && !simulation.peer(1).isStandalone() && modes.chance(0.35)) {
            simulation
                    .world
                    .workload()
                    .useSessionScope(modes.chance(0.7) ? SessionScope.LOCAL_UNTIL_EPHEMERAL : SessionScope.LOCAL);
        }
        if (!simulation.peer(1).isStandalone() && modes.chance(0.3)) {
            simulation.allowReadOnlyMode();
        }
        return simulation;
    }

    private static Simulation near(long seed, Trace.Told told) {
        Luck choice = new Luck(seed + 1);
        int voters = new int[] {3, 3, 3, 5, 5, 4, 1, 2, 7}[choice.below(9)];
        Luck more = new Luck(seed ^ 0x0b5e);
        int observers = choice.chance(0.3) ? 1 + more.below(3) : 0;
        Luck rule = new Luck(seed ^ 0x6e0f);
        Ensemble ensemble =
                rule.chance(0.2) ? Members.grouped(voters, observers, rule) : Members.majority(voters, observers);
        Luck change = new Luck(seed ^ 0x3e3b);
        if (observers == 0 && change.chance(0.25)) {
            return changing(seed, voters, Variant.of(more, false), change, choice, told);
        }
        Luck edits = new Luck(seed ^ 0xed17);
        if (voters > 1 && edits.chance(0.2)) {
            return rolling(seed, ensemble, edits, choice, told);
        }
        Simulation simulation = new Simulation(seed, ensemble, Variant.of(more, Oracle.suits(ensemble)), told);
        if (voters == 1 && observers == 0 && more.chance(0.8)) {
            simulation.peer(1).runStandalone();
        }
        simulation.faults(FaultPlan.of(choice.fork()));
        simulation.clients(choice);
        return simulation;
    }

    private static Simulation rolling(long seed, Ensemble ensemble, Luck edits, Luck choice, Trace.Told told) {
        Simulation simulation = new Simulation(seed, ensemble, Variant.USUAL, told);
        simulation.faults(FaultPlan.of(choice.fork()));
        simulation.clients(choice);
        simulation.rollout = new Rollout(simulation, edits);
        simulation.rollout.start();
        return simulation;
    }

    private static Simulation changing(
            long seed, int voters, Variant variant, Luck change, Luck choice, Trace.Told told) {
        int joiners = 1 + change.below(3);
        ServerOptions drawn = ServerOptions.draw(new Luck(seed ^ 0x5eed));
        Simulation simulation = new Simulation(seed, Members.majority(voters, 0), joiners, variant, drawn, told);
        simulation.faults(FaultPlan.of(choice.fork()));
        simulation.clients(choice);
        simulation.shuffle = new MemberShuffle(simulation.world, change.fork(), change.between(300, 6_000));
        simulation.shuffle.start();
        return simulation;
    }

    /** A whole life: a minute of faults, then health. */
    static Simulation live(Simulation simulation) {
        simulation.bootAll();
        simulation.run(FAULTS_MS);
        simulation.healThenExpectServiceWithin(HEALTHY_WITHIN_MS);
        return simulation;
    }

    static Simulation live(long seed) {
        return live(of(seed, Trace.Told.NOTHING));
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

    long steps() {
        return steps;
    }

    private void clients(Luck choice) {
        clients((int) choice.between(1, 5), ClientBudgets.of(choice), choice.chance(0.3) ? 0.1 : 0);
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

    private void lookAround() {
        for (SimPeer peer : peers.values()) {
            if (peer.serves()) {
                world.witness().lookAtEphemerals(peer, peer.tree());
            }
        }
    }

    // Faults.

    void faults(FaultPlan plan) {
        faults = plan;
        faultsOn = true;
        trace.line(0, plan::toString);
        world.network().faults(plan.halfOpen(), plan.stale(), luck.chance(0.3) ? 40 : 4);
        repeat(plan.crashMs(), () -> crash(any()));
        repeat(plan.killMs(), () -> {
            SimPeer peer = any();
            peer.kill("killed");
            peer.rebootLater();
        });
        repeat(plan.breakMs(), world.network()::breakOne);
        repeat(plan.partitionMs(), () -> world.network().partition(peers.keySet(), luck));
        repeat(
                plan.pauseMs(),
                () -> any().pause(luck.chance(0.8) ? luck.between(10, 1_500) : luck.between(1_500, 9_000)));
        repeat(plan.slowDiskMs(), () -> any().storage().slowUntil(agenda.nowMs() + luck.between(500, 5_000)));
        repeat(plan.hungDiskMs(), () -> any().storage().hangUntil(agenda.nowMs() + luck.between(500, 15_000)));
        repeat(plan.failedForceMs(), this::failForce);
        repeat(plan.fullDiskMs(), this::fillDisk);
        repeat(plan.rotMs(), this::rot);
        repeat(plan.wipeMs(), this::wipe);
        repeat(plan.clockMs(), () -> any().clock().jumpWall(luck.between(-3_600_000, 3_600_000)));
        repeat(plan.snapshotMs(), this::snapshot);
        if (plan.killMs() > 0 && transfers.chance(0.5)) {
            MaintenanceFaults.repeatTransfers(world, transfers, transfers.between(300, 8_000), () -> faultsOn);
        }
        peers.values().forEach(peer -> peer.eagerSnapshot(plan.eagerSnapshot()));
        if (plan.clockMs() > 0) {
            peers.values().forEach(peer -> peer.clock().nextRate(luck.between(90, 110) / 100.0));
        }
    }

    private void repeat(long meanMs, Runnable fault) {
        if (meanMs > 0) {
            agenda.after(luck.between(1, 2 * meanMs), () -> {
                if (faultsOn) {
                    fault.run();
                    repeat(meanMs, fault);
                }
            });
        }
    }

    private SimPeer any() {
        return peers.get(luck.between(1, peers.size()));
    }

    void crash(SimPeer peer) {
        if (!peer.isUp()) {
            return;
        }
        if (luck.chance(faults.crashInWrite())) {
            peer.storage().losePowerAfter(luck.below(8));
        } else {
            peer.crash();
            peer.rebootLater();
        }
    }

    /** Two failures in a row can leave a disk that nobody should trust, so the others must be able to go on. */
    private void failForce() {
        SimPeer victim = any();
        if (world.survivesWithout(victim)) {
            victim.storage().failNextForce();
        }
    }

    private void fillDisk() {
        SimPeer victim = any();
        if (world.survivesWithout(victim)) {
            victim.storage().fill(luck.below(8_192));
            agenda.after(luck.between(100, 4_000), victim.storage()::makeRoom);
        }
    }

    /** The process starts at once, so that the others are still there if it does not trust its disk any more. */
    private void rot() {
        SimPeer victim = any();
        if (world.survivesWithout(victim)) {
            victim.kill("a byte of its log rots");
            if (!victim.isUp()) {
                victim.storage().rot();
                victim.boot();
            }
        }
    }

    /** Only while the others have everything: what is lost with two disks is lost for good reason. */
    private void wipe() {
        SimPeer victim = any();
        victim.kill("its disk is replaced");
        agenda.after(1_000, () -> {
            boolean survives = world.survivesWithout(victim) || world.othersRestoreIndispensable(victim);
            if (survives && world.witness().committed().height > 0) {
                victim.wipe();
            }
            victim.rebootLater();
        });
    }

    private void snapshot() {
        SimPeer peer = any();
        if (peer.serves() && !peer.process().skipsLog()) {
            peer.storage().snapshot(peer.tree());
        }
    }

    // The end.

    /** Ends all faults, starts what is down, and expects that everybody serves the same within that time. */
    void healThenExpectServiceWithin(long ms) {
        faultsOn = false;
        world.workload().heal();
        if (shuffle != null) {
            shuffle.stop();
        }
        if (maintenance != null) {
            maintenance.heal();
        }
        if (space != null) {
            space.heal();
        }
        world.network().mend();
        world.network().faults(0, 0, 4);
        for (SimPeer peer : peers.values()) {
            peer.pause(0);
            peer.storage().slowUntil(0);
            peer.storage().hangUntil(0);
            peer.storage().makeRoom();
            if (hasTinyLogParts) {
                // A learner that gets one transaction per round trip is hardly faster than the clients.
                peer.storage().limitLogParts(SimStorage.DIFF_BYTES_MAX);
            }
            if (world.zabOptions().counterMax() < ZabOptions.COUNTER_MAX) {
                // A tiny heap makes tiny parts too. The leader notices a slow learner only within an epoch.
                peer.allowWaiting(Long.MAX_VALUE);
            }
            peer.storage().losePowerAfter(-1);
            peer.clock().jumpWall(0);
            peer.boot();
        }
        if (rollout != null) {
            rollout.requireLeaderThenComplete();
        }
        trace.line(0, () -> "all faults end");
        long start = agenda.nowMs();
        if (peers.values().stream().anyMatch(SimPeer::countedOnLostDisk)) {
            run(ms); // Such members may never elect anybody, and must not: what is left to be shown is that nothing
            // is wrong.
            judgeHistory();
            return;
        }
        expect("L1", ms, () -> peers.values().stream().anyMatch(SimPeer::leads), "nobody leads");
        expect("L2", ms, () -> peers.values().stream().allMatch(SimPeer::serves), "not everybody serves");
        if (!world.workload().clients().isEmpty()) {
            List<Long> before =
                    world.workload().clients().stream().map(SimClient::answers).toList();
            expect("L4", ms, () -> everybodyIsAnswered(before), "a client is not answered");
        }
        long healthyMs = agenda.nowMs();
        run(LONGEST_SILENCE_MS);
        requireLiveSessions(start, healthyMs);
        lookAround();
        drainClients();
        judgeHistory();
        rest();
        if (space != null) {
            space.requireRecovery();
        }
        trace.line(0, () -> "healthy after " + (agenda.nowMs() - start) + " ms");
    }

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

    /** Nobody asks for anything any more: then peers have little to say to each other, and nothing waits. */
    private void rest() {
        run(shuffle == null ? 1_000 : 2 * LONGEST_SESSION_MS); // The sessions that it has left end in transactions.
        world.network().takeCounts();
        run(1_000);
        world.network().takeCounts().forEach((way, count) -> {
            if (count > PACKETS_IN_IDLE_SECOND_MAX) {
                throw new Broken("L8", count + " packets from " + way + " in an idle second");
            }
        });
        BooleanSupplier nothingWaits = () -> peers.values().stream().allMatch(peer -> peer.outstanding() == 0);
        expect("L8", 1_000, nothingWaits, "something is still outstanding");
        comeBackToRest();
    }

    /** One that comes back to an ensemble in which nobody writes any more stays, and so do the others. */
    private void comeBackToRest() {
        run(2 * LONGEST_SESSION_MS); // The sessions that were left end in transactions.
        requireExpired(
                world.workload().clients().stream().map(SimClient::session).toList());
        SimPeer back = any();
        back.kill("to come back");
        agenda.after(luck.between(20, 3_000), back::boot);
        expect("L2", HEALTHY_WITHIN_MS, () -> peers.values().stream().allMatch(SimPeer::serves), "not all serve");
        Map<SimPeer, EnsembleRole> roles = new HashMap<>();
        peers.values().forEach(peer -> roles.put(peer, peer.replicaRole()));
        run(3 * world.zabOptions().syncLimitMs());
        roles.forEach((peer, role) -> {
            if (peer.replicaRole() != role) {
                throw new Broken("L8", peer + " was " + role + " and is " + peer.replicaRole() + ", in peace");
            }
        });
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

    /** Whether one copy of the data could have given all the answers that clients got. */
    private void judgeHistory() {
        world.workload().forgetLostWrites();
        Verdict verdict = Linearizability.check(world.workload().history(), SEARCH_STEPS_MAX);
        if (verdict.isImpossible()) {
            throw new Broken("S10", verdict.evidence());
        }
        undecided = verdict.kind() == Verdict.Kind.UNDECIDED;
    }

    /** Whether the search for an order of all operations was given up. */
    boolean undecided() {
        return undecided;
    }

    private boolean everybodyIsAnswered(List<Long> before) {
        for (int i = 0; i < before.size(); i++) {
            if (world.workload().clients().get(i).answers() <= before.get(i)) {
                return false;
            }
        }
        return true;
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
