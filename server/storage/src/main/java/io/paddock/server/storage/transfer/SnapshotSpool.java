package io.paddock.server.storage.transfer;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.DiskInputStream;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.snapshot.DamagedSnapshot;
import io.paddock.server.storage.snapshot.SnapshotDraft;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;

/**
 * Stores a leader's snapshot in a temporary file, the <em>spool</em>, when the heap cannot hold both the new tree and this server's current
 * tree. The server keeps its current tree until the whole snapshot has arrived, so a failed transfer loses nothing.
 *
 * <p>The file is not part of the history: it is not fsynced, and recovery ignores it. The next spool or start removes a leftover file.
 * Immutable.
 */
public final class SnapshotSpool {

    private static final String PREFIX = FileName.UNFINISHED + "spooled.";
    private static final int PROGRESS_BYTES = 4 << 20;

    private final Disk disk;
    private final Path path;
    private final long checksum;
    private final long hashSeed;
    private final long zxid;
    private final long recordBytesMax;

    private SnapshotSpool(Disk disk, Path path, long checksum, long hashSeed, long zxid, long recordBytesMax) {
        this.disk = disk;
        this.path = path;
        this.checksum = checksum;
        this.hashSeed = hashSeed;
        this.zxid = zxid;
        this.recordBytesMax = recordBytesMax;
    }

    /** Returns an intake that stores the snapshot in a spool instead of building a tree. */
    public static SnapshotIntake intake(Disk disk, Path directory) throws IOException {
        removeAll(disk, directory);
        return (stream, hashSeed, zxid, recordBytesMax) -> {
            removeAll(disk, directory);
            Path path = directory.resolve(
                    PREFIX + Long.toHexString(ThreadLocalRandom.current().nextLong()));
            try (DiskFile file = disk.create(path)) {
                ChecksummingStream copied =
                        new ChecksummingStream(stream, (position, bytes) -> write(path, file, position, bytes));
                byte[] unread = SnapshotReader.passFromLeader(copied, zxid, recordBytesMax);
                long checksum = copied.checksum.getValue();
                SnapshotSpool spool = new SnapshotSpool(disk, path, checksum, hashSeed, zxid, recordBytesMax);
                return new ReceivedSnapshot(null, unread, ReceivedSnapshot.NO_DRAFT, spool);
            } catch (IOException | RuntimeException e) {
                SnapshotDraft.remove(disk, path);
                throw e;
            }
        };
    }

    private static void write(Path path, DiskFile file, long position, ByteBuffer bytes) throws IOException {
        try {
            file.write(position, bytes);
        } catch (IOException e) {
            throw new IOException(
                    "cannot write the leader's snapshot to " + path + ": " + e.getMessage()
                            + ". Free space on that disk, or give this server a heap of 3 times its data size",
                    e);
        }
    }

    private static void removeAll(Disk disk, Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.startsWith(PREFIX) && name.substring(PREFIX.length()).matches("[0-9a-f]+")) {
                SnapshotDraft.remove(disk, directory.resolve(name));
            }
        }
    }

    /**
     * Builds the tree, and deletes the file.
     *
     * @param onProgress called periodically while the file is read
     */
    public Tree load(Runnable onProgress) throws IOException {
        try (InputStream file = new DiskInputStream(disk.read(path))) {
            ChecksummingStream in = new ChecksummingStream(file, (position, bytes) -> {
                if ((position + bytes.remaining()) / PROGRESS_BYTES > position / PROGRESS_BYTES) {
                    onProgress.run();
                }
            });
            Tree tree = SnapshotReader.readFromLeader(in, hashSeed, zxid, recordBytesMax)
                    .tree();
            in.transferTo(OutputStream.nullOutputStream());
            if (in.checksum.getValue() != checksum) {
                throw new DamagedSnapshot("the file does not hold what was written to it");
            }
            return tree;
        } catch (IOException e) {
            throw new IOException("cannot load the leader's snapshot from " + path + ": " + e.getMessage(), e);
        } finally {
            discard();
        }
    }

    /** Deletes the file. Call if the snapshot will not be loaded. */
    public void discard() {
        SnapshotDraft.remove(disk, path);
    }

    @FunctionalInterface
    private interface ReadListener {
        void onRead(long position, ByteBuffer bytes) throws IOException;
    }

    /** Checksums the bytes that are read, and passes them to a callback. Does not close the underlying stream. */
    private static final class ChecksummingStream extends InputStream {
        private final InputStream stream;
        private final ReadListener listener;
        private final CRC32C checksum = new CRC32C();
        private long position;

        ChecksummingStream(InputStream stream, ReadListener listener) {
            this.stream = stream;
            this.listener = listener;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = stream.read(bytes, from, length);
            if (count > 0) {
                checksum.update(bytes, from, count);
                listener.onRead(position, ByteBuffer.wrap(bytes, from, count));
                position += count;
            }
            return count;
        }
    }
}
