package io.paddock.server.storage.log;

import io.paddock.server.storage.DiskFile;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Buffers log records, with their checksums and lengths, until they are written to a log file. Each record has the same block alignment in
 * memory as it will have in the file, because {@link DirectWriter} needs that for direct I/O.
 *
 * <p>Owned by the log thread.
 */
final class LogBuffer {
    private static final int BYTES_MIN = 64 << 10;

    private final Adler32 adler = new Adler32();
    private ByteBuffer bytes = allocate(BYTES_MIN);

    /** The index of the first record. */
    private int start;

    /** Empties the buffer for records that go to this position of a file. */
    void startAt(long position) {
        start = (int) (position % DiskFile.DIRECT_BLOCK_BYTES);
        bytes.clear().position(start);
    }

    int size() {
        return bytes.position() - start;
    }

    /** Returns the memory needed for one more record with a payload of this length. */
    long bytesWith(int length) {
        return (long) bytes.position() + LogFormat.FRAME_BYTES + length;
    }

    void add(byte[] payload, int length) {
        int wanted = Math.toIntExact(bytesWith(length));
        if (wanted > bytes.capacity()) {
            int capacity = Math.max(wanted, Math.min(2 * wanted, LogWriter.BUFFER_BYTES_MAX));
            bytes = allocate(capacity).put(bytes.flip());
        }
        int record = bytes.position();
        bytes.putLong(0).putInt(length).put(payload, 0, length).put(LogFormat.END_MARK);
        // Compute the checksum after the copy, because the copy is faster at loading data that another core has
        // written.
        adler.reset();
        adler.update(payload, 0, length);
        bytes.putLong(record, adler.getValue());
    }

    /** Returns the records. Call {@link #startAt} after writing them. */
    ByteBuffer records() {
        return bytes.flip().position(start);
    }

    private static ByteBuffer allocate(int capacity) {
        int unit = DiskFile.DIRECT_BLOCK_BYTES;
        int rounded = capacity + Math.floorMod(-capacity, unit);
        return ByteBuffer.allocateDirect(rounded + unit - 1).alignedSlice(unit);
    }
}
