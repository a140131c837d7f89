package io.paddock.simulation;

import java.util.List;
import java.util.TreeMap;

/** Injects the faults of a {@link FaultPlan} at random times. */
final class RandomFaults {

    private final SimWorld world;
    private final Agenda agenda;
    private final TreeMap<Long, SimPeer> peers;
    private final FaultPlan plan;
    private final Luck luck;
    private boolean faultsOn = true;

    RandomFaults(SimWorld world, FaultPlan plan, Luck luck) {
        this.world = world;
        this.agenda = world.agenda();
        this.peers = world.workload().peers();
        this.plan = plan;
        this.luck = luck;
    }

    void start() {
        world.trace().line(0, plan::toString);
        world.network().faults(plan.halfOpen(), plan.stale(), luck.chance(0.3) ? 40 : 4);
        repeat(plan.crashMs(), () -> crash(any()));
        repeat(plan.blackoutMs(), this::blackout);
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
        repeat(plan.stallMs(), this::stallAllDisks);
        repeat(plan.grayMs(), this::degrade);
        repeat(plan.blockMs(), this::blockQuorumPort);
        repeat(plan.failedForceMs(), this::failForce);
        repeat(plan.fullDiskMs(), this::fillDisk);
        repeat(plan.rotMs(), this::rot);
        repeat(plan.wipeMs(), this::wipe);
        repeat(plan.shortenMs(), new ShortenedLogFaults(world, luck.fork(), () -> faultsOn)::inject);
        repeat(plan.clockMs(), () -> any().clock().jumpWall(luck.between(-3_600_000, 3_600_000)));
        repeat(plan.snapshotMs(), this::snapshot);
        if (plan.killMs() > 0 && luck.chance(0.5)) {
            MaintenanceFaults.repeatTransfers(world, luck, luck.between(300, 8_000), () -> faultsOn);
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

    private void crash(SimPeer peer) {
        if (!peer.isUp()) {
            return;
        }
        if (luck.chance(plan.crashInWrite())) {
            peer.storage().losePowerAfter(luck.below(8));
        } else {
            peer.crash();
            peer.rebootLater();
        }
    }

    /** Each server loses its power within its next few disk operations, or a moment later if it is idle. */
    private void blackout() {
        for (SimPeer peer : peers.values()) {
            peer.storage().losePowerAfter(luck.below(4));
            peer.afterwards(luck.between(0, 200), () -> {
                if (faultsOn) {
                    peer.crash();
                    peer.rebootLater();
                }
            });
        }
    }

    private void stallAllDisks() {
        long untilMs = agenda.nowMs() + luck.between(500, 12_000);
        peers.values().forEach(peer -> peer.storage().hangUntil(untilMs));
    }

    private void degrade() {
        long ms = luck.between(1_000, 10_000);
        switch (luck.below(5)) {
            case 0 -> {
                slowDownFsyncs(luck.between(20, 3_000));
                agenda.after(ms, () -> slowDownFsyncs(0));
            }
            case 1 -> {
                world.network().congest(luck.between(50, 2_000));
                agenda.after(ms, () -> world.network().congest(0));
            }
            case 2 -> {
                world.network().refuseNewConnections(true);
                agenda.after(ms, () -> world.network().refuseNewConnections(false));
            }
            case 3 -> {
                world.network().limitLinksOf(any().sid(), luck.between(10_000, 300_000));
                agenda.after(ms, world.network()::removeLimits);
            }
            default -> repeatStall(Stall.draw(luck), 1 + luck.below(4));
        }
    }

    private void slowDownFsyncs(long ms) {
        peers.values().forEach(peer -> peer.storage().fsyncTakes(ms));
    }

    private void repeatStall(Stall stall, int times) {
        if (faultsOn && times > 0) {
            long ms = luck.between(300, 3_000);
            stall.inject(world, ms, luck);
            agenda.after(ms + luck.between(500, 3_000), () -> repeatStall(stall, times - 1));
        }
    }

    private void blockQuorumPort() {
        world.network().block(any().sid(), any().sid());
        agenda.after(luck.between(100, 6_000), world.network()::mend);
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
            victim.kill("a byte of its log is corrupted");
            if (!victim.isUp()) {
                if (victim.ensemble().isVoter(victim.sid()) && luck.chance(0.5)) {
                    if (luck.chance(0.5) || !victim.storage().loseNewestLog()) {
                        victim.storage().loseEndOfLog();
                    }
                } else {
                    victim.storage().rot();
                }
                victim.boot();
            }
        }
    }

    /** Only while the others have everything: what is lost with two disks is lost for good reason. */
    private void wipe() {
        List<Long> needed = world.ensemble().voters().stream()
                .filter(sid -> !world.ensemble().decidesWithout(sid))
                .toList();
        SimPeer victim =
                needed.isEmpty() || luck.chance(0.3) ? any() : peers.get(needed.get(luck.below(needed.size())));
        victim.kill("its disk is replaced");
        agenda.after(1_000, () -> {
            boolean survives = world.survivesWithout(victim) || world.othersRestoreIndispensable(victim);
            if (faultsOn && survives && world.witness().committed().height > 0) {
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

    /** Ends the faults, and starts the servers that are down. */
    void heal() {
        faultsOn = false;
        world.network().mend();
        world.network().faults(0, 0, 4);
        world.network().congest(0);
        world.network().removeLimits();
        world.network().refuseNewConnections(false);
        slowDownFsyncs(0);
        for (SimPeer peer : peers.values()) {
            peer.pause(0);
            peer.storage().slowUntil(0);
            peer.storage().hangUntil(0);
            peer.storage().makeRoom();
            peer.storage().losePowerAfter(-1);
            peer.clock().jumpWall(0);
            peer.boot();
        }
    }
}
