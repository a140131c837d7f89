package io.paddock.simulation;

import io.paddock.server.storage.SimDisk;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Stops all servers and shortens logs, so that a shortened log meets an election (hazard H42). Some servers first fall behind the victim, which
 * is usually the leader. What is left of its log is then ahead of some voters, of all, or of none, and may lack committed transactions.
 */
final class ShortenedLogFaults {

    private final SimWorld world;
    private final Luck luck;
    private final BooleanSupplier faultsOn;
    private final List<SimPeer> peers;

    ShortenedLogFaults(SimWorld world, Luck luck, BooleanSupplier faultsOn) {
        this.world = world;
        this.luck = luck;
        this.faultsOn = faultsOn;
        this.peers = List.copyOf(world.workload().peers().values());
    }

    void inject() {
        SimPeer any = peers.get(luck.below(peers.size()));
        SimPeer victim = luck.chance(0.2)
                ? any
                : peers.stream().filter(SimPeer::leads).findFirst().orElse(any);
        if (!victim.serves() || !victim.ensemble().isVoter(victim.sid()) || !world.hasIntactQuorumWithout(victim)) {
            return;
        }
        for (SimPeer peer : peers) {
            if (peer != victim && luck.chance(0.7)) {
                world.agenda().after(luck.between(0, 200), () -> fallBehind(peer));
            }
        }
        world.agenda().after(luck.between(200, 600), () -> stopAll(victim));
    }

    private void fallBehind(SimPeer peer) {
        if (faultsOn.getAsBoolean()) {
            peer.pause(600);
        }
    }

    private void stopAll(SimPeer victim) {
        if (!faultsOn.getAsBoolean() || !victim.isUp() || victim.isBlank() || !world.hasIntactQuorumWithout(victim)) {
            return;
        }
        victim.crash(SimDisk.Loss.ALL_SURVIVES);
        peers.forEach(peer -> peer.kill("all servers stop"));
        int kind = luck.below(4);
        if (kind == 0 && luck.chance(0.5)) {
            victim.storage().loseNewestLog();
        } else if (kind < 2) {
            victim.storage().loseEndOfLog(luck.between(1, 400));
        } else if (kind == 2) {
            copyWhileRunning(victim);
        } else {
            // These copies lack nothing, so any number of them must keep every commit.
            peers.stream().filter(peer -> peer == victim || luck.chance(0.7)).forEach(this::copyWhileRunning);
        }
        victim.boot();
        long spreadMs = luck.chance(0.5) ? 100 : 2_000;
        peers.forEach(peer -> world.agenda().after(luck.between(1, spreadMs), peer::boot));
    }

    private void copyWhileRunning(SimPeer peer) {
        if (peer.ensemble().isVoter(peer.sid())) {
            peer.storage().tryMarkNextLog();
        }
    }
}
