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

    /** The string "/" that ends every section of a snapshot. */
    private static final int END = '/';

    private static final int END_BYTES = 4 + 1;

    private static final long UNKNOWN = -1;
    private static final long FOLDER = -2;

    private RenamedCopy() {}

    /** Whether the state is older than its name. A snapshot may show more than its name says, and never less. */
    static boolean isBehindItsName(Disk disk, SnapshotFile snapshot) throws IOException {
        return isBehind(lastZxid(disk, snapshot), snapshot);
    }

    /** As {@link #isBehindItsName}, also of a packed file, which may have to be read to its end: for who is about to remove it. */
    public static boolean provesBehindItsName(Disk disk, SnapshotFile snapshot) throws IOException {
        return isBehind(lastZxidEvenIfPacked(disk, snapshot), snapshot);
    }

    private static boolean isBehind(long last, SnapshotFile snapshot) {
        return last == FOLDER || (last >= 0 && last < snapshot.zxid());
    }

    /** Whether no server would have given this name: it is not even of the same epoch. May read a packed file to its end. */
    public static boolean isOf(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOf(lastZxidEvenIfPacked(disk, snapshot), snapshot);
    }

    /** The same as far as the end of the file tells. */
    public static boolean isPlainlyOf(Disk disk, SnapshotFile snapshot) throws IOException {
        return isOf(lastZxid(disk, snapshot), snapshot);
    }

    private static boolean isOf(long last, SnapshotFile snapshot) {
        return isBehind(last, snapshot) || (last >= 0 && Zxid.epoch(last) != Zxid.epoch(snapshot.zxid()));
    }

    /** A name with a letter in its number is no date: that spares reading most of what a server has written. */
    private static long lastZxidEvenIfPacked(Disk disk, SnapshotFile snapshot) throws IOException {
        long last = lastZxid(disk, snapshot);
        if (last != UNKNOWN || !Long.toHexString(snapshot.zxid()).chars().allMatch(Character::isDigit)) {
            return last;
        }
        try (InputStream in = snapshot.open(disk)) {
            last = SnapshotReader.pass(in, SnapshotSink.NOTHING).lastProcessedZxid();
            // Older releases do not write it down: their znodes tell at least of a later epoch.
            return last >= 0 ? last : SnapshotReader.facts(disk, snapshot).newestZxid();
        } catch (IOException damaged) {
            return disk.isFolder(snapshot.path()) ? FOLDER : UNKNOWN;
        }
    }

    /** The name under which a server would have written what is in a snapshot, as far as that can be told. */
    public static String formerName(Disk disk, Path directory, String name) throws IOException {
        long last = SnapshotFile.isNamed(name) ? lastZxid(disk, SnapshotFile.named(directory, name)) : UNKNOWN;
        return SnapshotFile.PREFIX
                + Long.toHexString(last >= 0 ? last : FileName.of(name).zxid());
    }

    /** What the last section of the file says. A packed one is not asked. */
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
