package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DiskOutputStream;
import io.paddock.server.storage.io.FileName;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.Adler32;

/**
 * Writes a log file from the records of other logs. The file gets its final name only when it is complete and fsynced,
 * so neither a server nor an operator can mistake a partial copy for a log. Used by one thread.
 */
public final class LogCopy implements Closeable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final Disk disk;
    private final Path target;
    private final Path unfinished;
    private final OutputStream out;
    private boolean finished;

    /** @param header the header of the source file, or null for a new header */
    public LogCopy(Disk disk, Path target, ByteBuffer header) throws IOException {
        this.disk = disk;
        this.target = target;
        unfinished = target.resolveSibling(FileName.UNFINISHED + target.getFileName());
        disk.deleteIfExists(unfinished);
        out = new BufferedOutputStream(new DiskOutputStream(disk.create(unfinished), () -> {}), BUFFER_BYTES);
        ByteBuffer first = header == null ? LogFormat.header() : header;
        byte[] bytes = new byte[first.remaining()];
        first.get(bytes);
        out.write(bytes);
    }

    /** Appends a record that includes its checksum, length and end mark, as returned by {@link InspectedLog#frame}. */
    public void add(byte[] frame) throws IOException {
        out.write(frame);
    }

    /** Appends a payload, and adds its checksum, length and end mark. */
    public void append(byte[] payload) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(LogFormat.PREFIX_BYTES);
        out.write(prefix.putLong(checksum(payload)).putInt(payload.length).array());
        out.write(payload);
        out.write(LogFormat.END_MARK);
    }

    /** Returns the checksum that precedes this payload in a log. */
    public static long checksum(byte[] payload) {
        Adler32 checksum = new Adler32();
        checksum.update(payload);
        return checksum.getValue();
    }

    public void finish() throws IOException {
        out.close();
        disk.rename(unfinished, target);
        finished = true;
        disk.forceDirectory(target.toAbsolutePath().getParent());
    }

    /** Deletes the temporary file unless {@link #finish} has renamed it. */
    @Override
    public void close() throws IOException {
        if (!finished) {
            try {
                out.close();
            } finally {
                disk.delete(unfinished);
            }
        }
    }
}
