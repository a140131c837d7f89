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

    /** @param header of the other file, or null for that of a new one */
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

    /** A record with its checksum, length and end mark, as {@link InspectedLog#frame} gives it. */
    public void add(byte[] frame) throws IOException {
        out.write(frame);
    }

    /** A record without them. */
    public void append(byte[] payload) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(LogFormat.PREFIX_BYTES);
        out.write(prefix.putLong(checksum(payload)).putInt(payload.length).array());
        out.write(payload);
        out.write(LogFormat.END_MARK);
    }

    /** As it stands in front of a record. */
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

    /** Removes what was not {@linkplain #finish finished}. */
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
