package io.paddock.server.storage.log;

import static io.paddock.server.storage.DiskFile.DIRECT_BLOCK_BYTES;

import io.paddock.common.DurableFiles;
import io.paddock.server.storage.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends large batches to the log with direct I/O, which saves the copy into the page cache (decision 0006).
 *
 * <p>It uses direct I/O only for whole blocks beyond the end of the file, which cannot be in the cache. The partial blocks at the start and
 * the end of a batch go through the page cache. These three parts are written in file order, so a reader sees the file grow as usual. The
 * file still needs an fsync.
 *
 * <p>Owned by its {@link LogWriter}.
 */
final class DirectWriter implements Closeable {

    /** The smallest batch for direct I/O. A direct write adds a wait for the disk, which costs more than copying a smaller batch. */
    static final int BYTES_MIN = 64 << 10;

    private final TxnLogListener listener;
    private final boolean enabled;

    /** True once an fsync of the current file was fast. On a slow disk, the extra wait costs more than copying any batch. */
    private boolean diskIsFast;

    /** True if the operating system has refused direct I/O for the current file. */
    private boolean refused;

    /** A second descriptor for the current file, opened for direct I/O; null until it is needed. */
    private DiskFile direct;

    DirectWriter(boolean enabled, TxnLogListener listener) {
        this.enabled = enabled;
        this.listener = listener;
    }

    void onForced(long tookNanos) {
        diskIsFast |= tookNanos < GroupCommit.SLOW_FSYNC_NANOS;
    }

    /**
     * Appends all bytes, or none if it returns false.
     *
     * @param end the size of the file
     * @param bytes the batch; its memory address must have the same offset within a block as {@code end}
     */
    boolean tryAppend(DiskFile file, long end, ByteBuffer bytes) throws IOException {
        if (!enabled || refused || !diskIsFast || bytes.remaining() < BYTES_MIN || !tryOpen(file)) {
            return false;
        }
        int head = Math.floorMod(-end, DIRECT_BLOCK_BYTES);
        int middle = (bytes.remaining() - head) / DIRECT_BLOCK_BYTES * DIRECT_BLOCK_BYTES;
        file.write(end, consume(bytes, head));
        ByteBuffer blocks = consume(bytes, middle);
        try {
            direct.write(end + head, blocks);
            listener.wroteDirectly(middle);
        } catch (IOException e) {
            if (!DurableFiles.isUnsupported(e)) {
                throw e;
            }
            refused = true;
            file.write(end + head, blocks.rewind());
        }
        file.write(end + head + middle, bytes);
        return true;
    }

    /** Closes the direct descriptor, and resets the state for the next file. */
    @Override
    public void close() throws IOException {
        DiskFile open = direct;
        direct = null;
        refused = false;
        diskIsFast = false;
        if (open != null) {
            open.close();
        }
    }

    private boolean tryOpen(DiskFile file) throws IOException {
        if (direct == null) {
            direct = file.tryOpenDirect();
            refused = direct == null;
        }
        return !refused;
    }

    private static ByteBuffer consume(ByteBuffer from, int count) {
        ByteBuffer first = from.slice(from.position(), count);
        from.position(from.position() + count);
        return first;
    }
}
