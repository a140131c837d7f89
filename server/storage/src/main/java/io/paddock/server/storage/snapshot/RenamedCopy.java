package io.paddock.server.storage.snapshot;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.FileName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Detects a snapshot copy whose new name ends in a number, such as {@code snapshot.20261221}. By its name, such a file
 * is far newer than all other snapshots, so a server that trusted the name would roll back to the day of the copy. This
 * class compares the zxid in the name with the file's content.
 */
public final class RenamedCopy {

    /** The string "/" that terminates every section of a snapshot. */
    private static final int END = '/';

    private static final int END_BYTES = 4 + 1;

    private static final long UNKNOWN = -1;
    private static final long FOLDER = -2;

    private RenamedCopy() {}

    /** True if the snapshot's content is older than its name. A real snapshot may be newer than its name, but never older. */
    static boolean isBehindItsName(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOlderThanName(lastZxid(disk, snapshot), snapshot);
    }

    /**
     * Like {@link #isBehindItsName}, but also checks a compressed file, if the number in its name has no hex letters. That may require
     * reading the whole file. Call before deleting a snapshot.
     */
    public static boolean provesBehindItsName(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOlderThanName(lastZxidEvenIfCompressed(disk, snapshot), snapshot);
    }

    private static boolean isOlderThanName(long last, SnapshotFile snapshot) {
        return last == FOLDER || (last >= 0 && last < snapshot.zxid());
    }

    /**
     * True if the file is a renamed copy: its content is older than its name, or from another epoch. May read a compressed file to its end.
     */
    public static boolean isOf(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOf(lastZxidEvenIfCompressed(disk, snapshot), snapshot);
    }

    /** Like {@link #isOf(Disk, SnapshotFile)}, but reads only the end of the file, and does not check a compressed file. */
    public static boolean isPlainlyOf(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOf(lastZxid(disk, snapshot), snapshot);
    }

    private static boolean isOf(long last, SnapshotFile snapshot) {
        return isOlderThanName(last, snapshot) || (last >= 0 && Zxid.epoch(last) != Zxid.epoch(snapshot.zxid()));
    }

    /**
     * Returns the last zxid in the snapshot's content. If the end of the file does not show it, reads the whole file, but only if the name
     * could be a date because it has no hex letters. That skips most real snapshots.
     */
    private static long lastZxidEvenIfCompressed(Disk disk, SnapshotFile snapshot) throws IOException {
        long last = lastZxid(disk, snapshot);
        if (last != UNKNOWN || !Long.toHexString(snapshot.zxid()).chars().allMatch(Character::isDigit)) {
            return last;
        }
        try (InputStream in = snapshot.open(disk)) {
            last = SnapshotReader.pass(in, SnapshotSink.NOTHING).lastProcessedZxid();
            // Older releases do not record the last zxid. Their znodes can at least reveal a later epoch.
            return last >= 0 ? last : SnapshotReader.facts(disk, snapshot).newestZxid();
        } catch (IOException corrupt) {
            return disk.isFolder(snapshot.path()) ? FOLDER : UNKNOWN;
        }
    }

    /** Returns the name that a server would have given this snapshot, as far as the file shows it. */
    public static String formerName(Disk disk, Path directory, String name) throws IOException {
        long last = SnapshotFile.isNamed(name) ? lastZxid(disk, SnapshotFile.named(directory, name)) : UNKNOWN;
        return SnapshotFile.PREFIX
                + Long.toHexString(last >= 0 ? last : FileName.of(name).zxid());
    }

    /** Returns the zxid in the last section of the file, or {@link #UNKNOWN} if there is none or the file is compressed. */
    private static long lastZxid(Disk disk, SnapshotFile snapshot) throws IOException {
        if (snapshot.compression() != Compression.NONE) {
            return UNKNOWN;
        }
        int section = SnapshotFormat.LAST_ZXID_SECTION_BYTES;
        ByteBuffer end = disk.tryRead(snapshot.path(), -(END_BYTES + section), END_BYTES + section);
        if (end == null) {
            return disk.isFolder(snapshot.path()) ? FOLDER : UNKNOWN;
        }
        return isEnd(end, 0) && isEnd(end, section) ? end.getLong(END_BYTES) : UNKNOWN;
    }

    private static boolean isEnd(ByteBuffer bytes, int at) {
        return bytes.getInt(at) == 1 && bytes.get(at + 4) == END;
    }
}
