package io.paddock.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * A file whose long appends go past the cache of the system, by {@code O_DIRECT} (decision 0026). That holds only for whole blocks behind
 * its end, of which no cache can have a copy; what lies before and behind them is written as usual, and all in order. So readers see it grow
 * as any other file, and it has to be forced as any other.
 *
 * <p>Used by one thread.
 */
public final class UncachedFile implements DiskFile {
    /** Java wants position, length and address of a direct write to be multiples of the file system's block. */
    public static final int BLOCK_BYTES = 4096;

    /** A shorter write gains less than it costs to wait for the disk once more. */
    public static final int BYTES_MIN = 64 << 10;

    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private final DiskFile cached;
    private final DiskFile direct;

    /** Nothing was ever written from here on. */
    private long end;

    /** The file system has opened the file for direct writes, and then does not take them. */
    private boolean refused;

    /** Takes ownership of both, which are the same file of that size. */
    UncachedFile(DiskFile cached, DiskFile direct, long size) {
        this.end = size;
        this.cached = cached;
        this.direct = direct;
    }

    /** A channel for direct writes to an existing file; null where there is none, or none that is known to go together with others. */
    static FileChannel tryOpenDirect(Path file) {
        try {
            FileStore store = Files.getFileStore(file);
            if (!FILE_SYSTEMS.contains(store.type()) || store.getBlockSize() != BLOCK_BYTES) {
                return null;
            }
            // By name: a Java that was put together without the module jdk.unsupported lacks it.
            Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return FileChannel.open(file, StandardOpenOption.WRITE, (OpenOption) direct);
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            return null; // The usual way is as safe, and tells if something is wrong with the disk.
        }
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
        boolean appends = position == end;
        end = Math.max(end, position + from.remaining());
        if (refused || !appends || from.remaining() < BYTES_MIN || !liesAsInFile(position, from)) {
            cached.write(position, from);
            return;
        }
        int head = Math.floorMod(-position, BLOCK_BYTES);
        int blocks = (from.remaining() - head) / BLOCK_BYTES * BLOCK_BYTES;
        cached.write(position, take(from, head));
        writeBlocks(position + head, take(from, blocks));
        cached.write(position + head + blocks, from);
    }

    private void writeBlocks(long position, ByteBuffer blocks) throws IOException {
        try {
            direct.write(position, blocks);
        } catch (IOException e) {
            if (!Unsupported.is(e)) {
                throw e;
            }
            refused = true;
            cached.write(position, blocks.rewind());
        }
    }

    /** Whether all goes through the cache after all. */
    public boolean isRefused() {
        return refused;
    }

    private static boolean liesAsInFile(long position, ByteBuffer bytes) {
        return bytes.isDirect() && bytes.alignmentOffset(bytes.position(), BLOCK_BYTES) == position % BLOCK_BYTES;
    }

    private static ByteBuffer take(ByteBuffer from, int count) {
        ByteBuffer first = from.slice(from.position(), count);
        from.position(from.position() + count);
        return first;
    }

    @Override
    public long size() throws IOException {
        return cached.size();
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
        return cached.read(position, into);
    }

    @Override
    public void truncate(long size) throws IOException {
        cached.truncate(size);
    }

    /** It is the file that is forced, by whichever descriptor it was written. */
    @Override
    public void force() throws IOException {
        cached.force();
    }

    @Override
    public void close() throws IOException {
        try (cached) {
            direct.close();
        }
    }
}
