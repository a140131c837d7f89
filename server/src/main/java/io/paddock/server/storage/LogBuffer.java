package io.paddock.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Records on their way into a log file. A file that takes {@linkplain DiskFile#blockBytes whole blocks only} gets zeros behind the last
 * record, and that block once more with the next ones: so the buffer begins with what the file has of it.
 *
 * <p>Owned by the log thread.
 */
final class LogBuffer {
    private static final int BYTES_MIN = 64 << 10;
    private static final byte[] PADDING = new byte[DiskFile.BLOCK_BYTES_MAX];

    private final Adler32 adler = new Adler32();
    private ByteBuffer bytes = aligned(BYTES_MIN);

    /** So many bytes at the front are in the file already. */
    private int repeated;

    /** Zeros that every file can be written from: at least so many, in whole blocks. */
    static ByteBuffer aligned(int count) {
        int block = DiskFile.BLOCK_BYTES_MAX;
        return ByteBuffer.allocateDirect(count + 2 * block).alignedSlice(block);
    }

    /** Holds nothing but the header of a new file. */
    void beginFile() {
        repeated = 0;
        bytes.clear().put(LogFormat.header());
    }

    /** Bytes that the file does not have yet. */
    int unwritten() {
        return bytes.position() - repeated;
    }

    void add(byte[] payload) {
        int wanted = bytes.position() + LogFormat.FRAME_BYTES + payload.length;
        if (wanted > bytes.capacity()) {
            bytes = aligned(wanted + Math.min(wanted, TxnLog.BUFFER_BYTES_MAX / 2))
                    .put(bytes.flip());
        }
        adler.reset();
        adler.update(payload);
        bytes.putLong(adler.getValue()).putInt(payload.length).put(payload).put(LogFormat.END_MARK);
    }

    /**
     * Writes all that is unwritten, and answers how far in the file that went.
     *
     * @param position the end of the records in the file
     */
    long writeTo(DiskFile file, long position) throws IOException {
        long from = position - repeated;
        int end = bytes.position();
        int padding = Math.floorMod(-end, file.blockBytes());
        file.write(from, bytes.put(PADDING, 0, padding).flip());
        repeated = end % file.blockBytes();
        bytes.limit(end).position(end - repeated).compact();
        return from + end + padding;
    }
}
