package io.paddock.simulation;

import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.simulation.BulkWriter.Mode;
import java.util.ArrayList;
import java.util.List;

/** Gives the servers of a random run small disks, which a client fills, and in half of the runs another program too. */
final class FillingDisks {

    static final long DISK_BYTES_MAX = 1_500_000;

    private static final long DISK_BYTES_MIN = 800_000;
    private static final long LARGE_SNAPSHOT_BYTES = 50_000;
    private static final long SETTLE_MS = 2_000;
    private static final long RECOVERY_MS = 5_000;
    private static final Mode[] MODES = {Mode.LEAK, Mode.LEAK, Mode.OVERWRITE, Mode.OVERWRITE, Mode.DELETE};

    private final Simulation simulation;
    private final Luck luck;
    private final List<SmallDisk> disks = new ArrayList<>();
    private final BulkWriter writer;
    private boolean healed;

    /** Call before the servers start. With {@code fast}, the client writes 160 to 720 KB/s from the beginning. */
    FillingDisks(Simulation simulation, Luck luck, boolean fast) {
        this.simulation = simulation;
        this.luck = luck;
        for (SimPeer peer : simulation.peers().values()) {
            boolean defaults = luck.chance(0.5);
            int retain = luck.chance(0.15) ? 0 : defaults ? Retention.KEEP_MIN : (int) luck.between(3, 6);
            SmallDisk disk = new SmallDisk(peer, luck.between(DISK_BYTES_MIN, DISK_BYTES_MAX), retain);
            int snapCount = (int) luck.between(200, 2_000);
            if (defaults) {
                disk.useDefaults();
            } else if (snapCount % 2 == 0) {
                disk.snapshotEvery(snapCount);
            } else {
                disk.snapshotByCost(snapCount / 50, LARGE_SNAPSHOT_BYTES, SETTLE_MS);
                disk.purgeBy(PurgeRule.forVolume(disk.totalBytes()));
            }
            disk.slowDownSnapshotThread(luck.chance(0.3) ? luck.between(20, 400) : 3);
            disks.add(disk);
        }
        int valueBytes = (int) luck.between(fast ? 8_000 : 2_000, 12_000);
        int window = (int) luck.between(fast ? 2 : 1, 6);
        writer = new BulkWriter(simulation.world(), luck.fork(), valueBytes, window, fast ? 100 : 300);
        if (fast) {
            writer.switchTo(luck.chance(0.7) ? Mode.LEAK : Mode.OVERWRITE);
        }
        repeat(fast ? 3_000 : 5_000, () -> writer.switchTo(MODES[luck.below(MODES.length)]));
        if (luck.chance(0.5)) {
            repeat(luck.between(500, 8_000), this::resizeForeignFile);
        }
    }

    private void repeat(long meanMs, Runnable action) {
        simulation.agenda().after(luck.between(1, 2 * meanMs), () -> {
            if (!healed) {
                action.run();
                repeat(meanMs, action);
            }
        });
    }

    private void resizeForeignFile() {
        SmallDisk disk = disks.get(luck.below(disks.size()));
        disk.leaveFree(luck.chance(0.2) ? 0 : luck.between(0, disk.totalBytes()));
    }

    void heal() {
        healed = true;
        writer.stop();
        disks.forEach(SmallDisk::enlarge);
    }

    /** Call when all servers run again. */
    void requireNormalLevels() {
        simulation.expect(
                "Q12",
                RECOVERY_MS,
                () -> simulation.peers().values().stream()
                        .allMatch(peer -> peer.space().measured() == DiskLevel.NORMAL),
                "a server reports a shortage on a large disk");
    }
}
