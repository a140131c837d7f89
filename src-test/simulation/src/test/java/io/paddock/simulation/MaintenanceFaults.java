package io.paddock.simulation;

import io.paddock.server.zab.LeaderTransfer;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;

/** An operator who stops, drains and sheds random servers, and transfers the leadership, in the middle of the other faults. */
final class MaintenanceFaults {

    private final SimWorld world;
    private final List<SimPeer> peers;
    private final Luck luck;
    private final long meanMs;
    private boolean healed;

    MaintenanceFaults(SimWorld world, Luck luck) {
        this.world = world;
        this.peers = List.copyOf(world.workload().peers().values());
        this.luck = luck;
        this.meanMs = luck.between(500, 10_000);
    }

    void start() {
        world.agenda().after(luck.between(1, 2 * meanMs), () -> {
            if (!healed) {
                SimPeer peer = peers.get(luck.below(peers.size()));
                if (peer.isUp() && !peer.pauses() && !maintenanceOf(peer).isStopping()) {
                    runCommand(peer, maintenanceOf(peer));
                }
                start();
            }
        });
    }

    private void runCommand(SimPeer peer, SimMaintenance maintenance) {
        switch (luck.below(peer.isStandalone() ? 3 : 4)) {
            case 0 -> maintenance.stop(peer::rebootLater);
            case 1 -> {
                maintenance.drain();
                peer.afterwards(luck.between(0, 5_000), maintenance::undrain);
            }
            case 2 -> maintenance.shed((int) luck.between(1, 100));
            default -> maintenance.transfer(luck.chance(0.5) ? LeaderTransfer.ANY : luck.between(1, peers.size()));
        }
    }

    /** Asks each server that believes it leads for a transfer, often to a server that cannot lead. */
    static void repeatTransfers(SimWorld world, Luck luck, long meanMs, BooleanSupplier faultsOn) {
        world.agenda().after(luck.between(1, 2 * meanMs), () -> {
            if (faultsOn.getAsBoolean()) {
                Collection<SimPeer> all = world.workload().peers().values();
                long successor = luck.chance(0.4) ? LeaderTransfer.ANY : luck.between(1, all.size());
                all.stream()
                        .filter(SimPeer::leads)
                        .forEach(peer -> peer.deliver(
                                () -> peer.replica().participation().transferLeadership(successor)));
                repeatTransfers(world, luck, meanMs, faultsOn);
            }
        });
    }

    /** Ends all drains, and all processes that are stopping. The caller starts them again. */
    void heal() {
        healed = true;
        for (SimPeer peer : peers) {
            if (peer.isUp() && maintenanceOf(peer).isStopping()) {
                peer.kill("the faults end during its stop");
            } else if (peer.isUp()) {
                maintenanceOf(peer).undrain();
            }
        }
    }

    private static SimMaintenance maintenanceOf(SimPeer peer) {
        return peer.process().clientPort().maintenance();
    }
}
