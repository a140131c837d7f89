package io.paddock.server.storage.space;

import io.paddock.server.space.DiskLevel;

/**
 * The free-space thresholds for one file system. They determine the {@link DiskLevel}, which says which writes the server still accepts.
 *
 * @param marginBytes a safety margin for the log's preallocation, and for the writes in flight while a new level takes effect
 * @param floorBytes below this, only deletes are accepted; 0 on a file system without the log
 * @param reserveBytes below this, writes that grow the tree are refused, except for small ephemeral znodes
 * @param warnBytes below this, the server warns and purges early
 */
public record DiskLimits(long marginBytes, long floorBytes, long reserveBytes, long warnBytes) {

    /** The value of diskReserveBytes that disables the reserve. */
    public static final long NO_RESERVE = -1;

    /** Twice the maximum size of a leader's uncommitted proposals. */
    private static final long MARGIN_BYTES_MAX = 32 << 20;

    private static final long MARGIN_BYTES_MIN = 64 << 10;

    /**
     * Derives the limits.
     *
     * @param configured the value of diskReserveBytes
     * @param snapshotBytes the space that snapshots need on this file system
     * @param deleteBytes the log space for deleting the whole tree; 0 if this file system does not hold the log
     */
    public static DiskLimits of(long configured, long totalBytes, long snapshotBytes, long deleteBytes) {
        long margin = Math.min(MARGIN_BYTES_MAX, totalBytes / 12);
        margin = Math.max(MARGIN_BYTES_MIN, configured > 0 ? Math.min(margin, configured / 4) : margin);
        if (configured == NO_RESERVE) {
            return new DiskLimits(margin, 0, 0, totalBytes / 5);
        }
        long floor = deleteBytes == 0 ? 0 : configured > 0 ? configured / 2 : deleteBytes + margin;
        long reserve = configured > 0 ? Math.min(configured, totalBytes) : floor + snapshotBytes + margin;
        return new DiskLimits(margin, floor, reserve, Math.max(totalBytes / 5, reserve + reserve / 4 + margin));
    }

    /**
     * Returns the new disk level. The level improves only when the free space exceeds the threshold by half of {@code marginBytes}, so that
     * the level does not flap.
     *
     * @param freeBytes the free space, which is compared with the reserve
     * @param logBytes the part of the free space that the log can use, which is compared with the floor
     */
    DiskLevel level(DiskLevel current, long freeBytes, long logBytes) {
        long spare = marginBytes / 2;
        if (floorBytes > 0 && logBytes < floorBytes + (current == DiskLevel.DELETES_ONLY ? spare : 0)) {
            return DiskLevel.DELETES_ONLY;
        }
        boolean isShort = reserveBytes > 0 && freeBytes < reserveBytes + (current == DiskLevel.NORMAL ? 0 : spare);
        return isShort ? DiskLevel.NO_GROWTH : DiskLevel.NORMAL;
    }

    boolean isLow(boolean wasLow, long freeBytes) {
        return freeBytes < warnBytes + (wasLow ? marginBytes / 2 : 0);
    }

    /** Whether writes are refused, or soon will be. */
    boolean isCritical(long freeBytes) {
        return freeBytes < reserveBytes + marginBytes;
    }
}
