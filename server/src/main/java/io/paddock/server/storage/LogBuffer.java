package io.paddock.server.storage;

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
    private ByteBuffer bytes = aligned(BYTES_MIN);

    /** Where the first record starts. */
    private int start;

    /** Empties it, for records that go to that position of a file. */
    void beginAt(long position) {
        start = (int) (position % UncachedFile.BLOCK_BYTES);
        bytes.clear().position(start);
    }

    int size() {
        return bytes.position() - start;
    }

    void add(byte[] payload, int length) {
        int wanted = bytes.position() + LogFormat.FRAME_BYTES + length;
        if (wanted > bytes.capacity()) {
            bytes = aligned(Math.max(wanted, Math.min(2 * wanted, TxnLog.BUFFER_BYTES_MAX)))
                    .put(bytes.flip());
        }
        int record = bytes.position();
        bytes.putLong(0).putInt(length).put(payload, 0, length).put(LogFormat.END_MARK);
        adler.reset();
        adler.update(payload, 0, length); // Second: the copy is quicker at fetching what another core has written.
        bytes.putLong(record, adler.getValue());
    }

    /** Writes all, and begins anew behind it. */
    void writeTo(DiskFile file, long position) throws IOException {
        long end = position + size();
        file.write(position, bytes.flip().position(start));
        beginAt(end);
    }

    private static ByteBuffer aligned(int count) {
        return ByteBuffer.allocateDirect(count + 2 * UncachedFile.BLOCK_BYTES).alignedSlice(UncachedFile.BLOCK_BYTES);
    }
}
