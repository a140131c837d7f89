package io.paddock.server.runtime.history;

import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.space.DiskUsage.Volume;
import io.paddock.server.space.SizeText;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the changes of the disk level, and warns of low disk space. Owned by the log thread. */
final class DiskMessages {

    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

    private final DiskSpace space;
    private final String remedy;
    private long nextWarningNanos = System.nanoTime();

    DiskMessages(DiskSpace space, boolean purges) {
        this.space = space;
        this.remedy = purges
                ? "Delete znodes, free disk space or enlarge the disk"
                : "Autopurge is off, so run bin/zkCleanup.sh --keep-one. If that is not enough, delete znodes and run"
                        + " it again, or enlarge the disk";
    }

    void onChange(DiskUsage before, DiskUsage now) {
        onChange(space.log().directory(), before.log(), now.log());
        if (!space.isShared()) {
            onChange(space.data().directory(), before.data(), now.data());
        }
    }

    private void onChange(Path directory, Volume before, Volume now) {
        if (now.level() != before.level() && now.level() == DiskLevel.NORMAL) {
            LOG.info("Disk space has recovered: {}. This server has space for all writes again", text(directory, now));
        } else if (now.level() != before.level()) {
            LOG.warn(
                    "Disk level {}: {}. {}, unless a quorum of other servers has space. {}",
                    now.level(),
                    text(directory, now),
                    now.level() == DiskLevel.NO_GROWTH
                            ? "Writes that grow the data tree fail"
                            : "All writes except deletes fail",
                    remedy);
        } else if (now.low() && !before.low() && System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_INTERVAL_NANOS;
            LOG.warn("Disk space is low: {}. {}", text(directory, now), remedy);
        }
    }

    private static String text(Path directory, Volume volume) {
        String reserve = volume.reserveBytes() == 0
                ? ""
                : ", and the reserve (diskReserveBytes) is " + SizeText.of(volume.reserveBytes());
        return "the file system of " + directory + " has " + SizeText.of(volume.freeBytes()) + " of "
                + SizeText.of(volume.totalBytes()) + " free" + reserve;
    }
}
