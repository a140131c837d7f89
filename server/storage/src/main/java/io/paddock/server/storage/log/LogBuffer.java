package io.paddock.server.storage.log;

import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Holds framed records until they are written to a log file.
 *
 * <p>Owned by the log thread.
 */
final class LogBuffer {
    private static final int BYTES_MIN = 64 << 10;

    private final Adler32 adler = new Adler32();
    private ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES_MIN);

    int size() {
        return bytes.position();
    }

    /** Returns the size after one more record with a payload of this length. */
    long bytesWith(int length) {
        return (long) bytes.position() + LogFormat.FRAME_BYTES + length;
    }

    void add(byte[] payload, int length) {
        int wanted = Math.toIntExact(bytesWith(length));
        if (wanted > bytes.capacity()) {
            int capacity = Math.max(wanted, Math.min(2 * wanted, LogWriter.BUFFER_BYTES_MAX));
            bytes = ByteBuffer.allocateDirect(capacity).put(bytes.flip());
        }
        int record = bytes.position();
        bytes.putLong(0).putInt(length).put(payload, 0, length).put(LogFormat.END_MARK);
        // The checksum comes second, because the copy is faster at fetching what another core has written.
        adler.reset();
        adler.update(payload, 0, length);
        bytes.putLong(record, adler.getValue());
    }

    /** Writes all records and empties the buffer. Returns the number of bytes written. */
    int writeTo(DiskFile file, long position) throws IOException {
        int count = size();
        file.write(position, bytes.flip());
        bytes.clear();
        return count;
    }
}
