package io.paddock.server.storage.log;

import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A sparse index from zxid to file offset, for the logs that this process has written. With a large tree, snapshots are rare and a log file
 * can become very long. The index lets a truncation, or a follower's catch-up, find a record without reading the file from its beginning
 * (decision 0037). Thread-safe.
 */
public final class LogIndex {

    private static final long STEP_BYTES = 4 << 20;

    /** Covers the newest 64 GiB of the log, in about 2 MB of heap. */
    private static final int ENTRIES_MAX = 16_384;

    private record Entry(Path file, long offset) {}

    private final long stepBytes;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();

    public LogIndex() {
        this(STEP_BYTES);
    }

    /** {@code stepBytes} is the minimum distance between two entries. */
    public LogIndex(long stepBytes) {
        this.stepBytes = stepBytes;
    }

    /** Reports the position of a record that is newer than all earlier ones. The index keeps it if the previous entry is far enough away. */
    public synchronized void add(Path file, long offset, long zxid) {
        if (offset - offsetUpTo(file, zxid) >= stepBytes) {
            entries.put(zxid, new Entry(file, offset));
            if (entries.size() > ENTRIES_MAX) {
                entries.pollFirstEntry();
            }
        }
    }

    /** Returns where to begin reading the file, so that only records before that zxid are skipped; 0 without an entry. */
    public synchronized long offsetUpTo(Path file, long zxid) {
        Map.Entry<Long, Entry> floor = entries.floorEntry(zxid);
        return floor != null && floor.getValue().file.equals(file) ? floor.getValue().offset : 0;
    }

    /** Call when the log has been truncated after that zxid. */
    public synchronized void removeAfter(long zxid) {
        entries.tailMap(zxid, false).clear();
    }

    /** Call when the logs have been replaced. */
    public synchronized void clear() {
        entries.clear();
    }
}
