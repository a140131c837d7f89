package io.paddock.server.space;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * The storage capacity of a server or of a whole ensemble. The wire format is int64 treeBytes, int32 disk level. The window
 * ({@code windowBytes}) is optional, so it is written separately at the end of a packet.
 *
 * @param treeBytes the limit on the tree's estimated heap, or {@link #NO_LIMIT}
 * @param windowBytes the bytes of unacknowledged proposals that a server's disk has space for, or {@link #NO_LIMIT}; an ensemble has no
 *     window
 */
public record Capacity(long treeBytes, DiskLevel disk, long windowBytes) {

    public static final long NO_LIMIT = Long.MAX_VALUE;
    public static final Capacity UNLIMITED = new Capacity(NO_LIMIT, DiskLevel.NORMAL);
    public static final int BYTES = Long.BYTES + Integer.BYTES;

    private static final DiskLevel[] LEVELS = DiskLevel.values();

    public Capacity(long treeBytes, DiskLevel disk) {
        this(treeBytes, disk, NO_LIMIT);
    }

    /** Throws {@link MalformedRecord} for invalid input. An unknown disk level from a later release counts as the worst level. */
    public static Capacity read(WireInput in) {
        long treeBytes = in.int64();
        int level = in.int32();
        if (treeBytes <= 0 || level < 0) {
            throw new MalformedRecord("invalid capacity: tree limit " + treeBytes + ", disk level " + level);
        }
        return new Capacity(treeBytes, LEVELS[Math.min(level, LEVELS.length - 1)]);
    }

    @SuppressWarnings("EnumOrdinal") // See DiskLevel.
    public void write(WireOutput out) {
        out.int64(treeBytes).int32(disk.ordinal());
    }

    public boolean hasWindow() {
        return windowBytes != NO_LIMIT;
    }

    /** Reads the optional window from the input, and returns this capacity with that window. A missing or non-positive window means no limit. */
    public Capacity readWindow(WireInput in) {
        long bytes = in.remaining() >= Long.BYTES ? in.int64() : 0;
        return new Capacity(treeBytes, disk, bytes > 0 ? bytes : NO_LIMIT);
    }

    public void writeWindow(WireOutput out) {
        if (hasWindow()) {
            out.int64(windowBytes);
        }
    }

    /** The heap above the limit that small ephemeral znodes may use. */
    public long reserveBytes() {
        return treeBytes / 32;
    }

    /** Returns the heap that sessions may use even if the tree is full. The minimum lets an operator connect under a very low limit. */
    public long sessionBytes() {
        return Math.max(256 << 10, treeBytes / 16);
    }
}
