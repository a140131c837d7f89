package io.paddock.server.storage.log;

import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.UncachedFile;
import io.paddock.server.storage.io.BlockMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Records on their way into a log file. They lie in the blocks of the memory as they will in those of the file, which an {@link
 * UncachedFile} needs.
 *
 * <p>Owned by the log thread.
 */
final class LogBuffer {
    private static final int BYTES_MIN = 64 << 10;

    private final Adler32 adler = new Adler32();
    private ByteBuffer bytes = BlockMemory.ofBlocks(BYTES_MIN);

    /** Where the first byte is that is not written. */
    private int start;

    /** Whether it lies in {@link BlockMemory#ofHugePages huge pages}, which only a busy log is worth. */
    private boolean uncached;

    /** What comes is written past the cache, mostly. */
    void expectUncached() {
        if (!uncached) {
            uncached = true;
            grow(bytes.capacity());
        }
    }

    /** Empties it, for records that go to that position of a file. */
    void beginAt(long position) {
        start = (int) (position % UncachedFile.BLOCK_BYTES);
        bytes.clear().position(start);
    }

    int size() {
        return bytes.position() - start;
    }

    /** The memory that it would need with one more record of that length. */
    long bytesWith(int length) {
        return (long) bytes.position() + LogFormat.FRAME_BYTES + length;
    }

    void add(byte[] payload, int length) {
        int wanted = Math.toIntExact(bytesWith(length));
        if (wanted > bytes.capacity()) {
            grow(Math.max(wanted, Math.min(2 * wanted, LogWriter.BUFFER_BYTES_MAX)));
        }
        int record = bytes.position();
        bytes.putLong(0).putInt(length).put(payload, 0, length).put(LogFormat.END_MARK);
        adler.reset();
        adler.update(payload, 0, length); // Second: the copy is quicker at fetching what another core has written.
        bytes.putLong(record, adler.getValue());
    }

    /** Writes all, and begins anew behind it. Answers how many bytes that were. */
    int writeTo(DiskFile file, long position) throws IOException {
        int count = size();
        file.write(position, bytes.flip().position(start));
        beginAt(position + count);
        return count;
    }

    private void grow(int count) {
        bytes = (uncached ? BlockMemory.ofHugePages(count) : BlockMemory.ofBlocks(count)).put(bytes.flip());
    }
}
