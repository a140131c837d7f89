package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.common.Zxid;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DiskOutputStream;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.io.WritePace;
import io.paddock.server.tree.TreeCapture;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes snapshots of exactly one zxid. A file gets its name only when it is whole and forced, so that a snapshot that
 * can be seen can be read; until then its name is none that any server would look at.
 *
 * <p>An exception loses nothing: the log holds the same transactions. The owner goes on and tries again later.
 *
 * <p>Owned by the snapshot thread.
 */
public final class SnapshotWriter {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);

    private static final int FLUSH_BYTES = 64 << 10;

    private final Disk disk;
    private final Path directory;
    private final SnapshotOptions options;
    private final SnapshotGuard guard;

    public SnapshotWriter(Disk disk, Path directory, SnapshotOptions options) {
        this(disk, directory, options, SnapshotGuard.NONE);
    }

    public SnapshotWriter(Disk disk, Path directory, SnapshotOptions options, SnapshotGuard guard) {
        this.guard = guard;
        this.disk = disk;
        this.directory = directory;
        this.options = options;
    }

    /** Writes a snapshot file, named after the zxid of the capture, and returns it. Does not close the capture. */
    public Path write(TreeCapture capture) throws IOException {
        return write(capture, () -> {});
    }

    /** @param moved called now and then while bytes go to the disk */
    public Path write(TreeCapture capture, Runnable moved) throws IOException {
        return writePaced(capture, tookNanos -> moved.run());
    }

    /** As {@link #write(TreeCapture)}, at that pace. */
    public Path writePaced(TreeCapture capture, WritePace pace) throws IOException {
        SnapshotFile snapshot = SnapshotFile.in(directory, capture.zxid(), options.compression());
        LOG.info("Snapshotting: {} to {}", Zxid.toHex(capture.zxid()), snapshot.path());
        long startNanos = System.nanoTime();
        removeUnfinished();
        Path unfinished = directory.resolve(FileName.UNFINISHED + snapshot.name());
        guard.beforeSnapshot();
        boolean complete = false;
        try {
            try (OutputStream file = new Guarded(new DiskOutputStream(disk.create(unfinished), pace));
                    OutputStream out = options.compression().packing(file, capture::runsShortOfRoom)) {
                stream(capture, options, out);
            }
            disk.rename(unfinished, snapshot.path());
            disk.forceDirectory(directory);
            complete = true;
        } catch (IOException | RuntimeException e) {
            removeAfter(unfinished, e);
            throw e;
        } finally {
            guard.afterSnapshot(complete);
        }
        LOG.info("Snapshot taken in {} ms", (System.nanoTime() - startNanos) / 1_000_000);
        return snapshot.path();
    }

    /** Gives a finished {@link SnapshotDraft} its name, and returns that; null if the draft is gone. */
    public Path tryAdopt(Path draft, long zxid) throws IOException {
        Path snapshot = SnapshotFile.in(directory, zxid, Compression.NONE).path();
        long startNanos = System.nanoTime();
        try {
            disk.rename(draft, snapshot);
        } catch (NoSuchFileException gone) {
            return null;
        }
        LOG.info("Snapshotting: {} to {}", Zxid.toHex(zxid), snapshot);
        removeUnfinished();
        disk.forceDirectory(directory);
        LOG.info("Snapshot taken in {} ms", (System.nanoTime() - startNanos) / 1_000_000);
        return snapshot;
    }

    /** Writes the bytes of a snapshot, not packed, as a file holds them and as a learner receives them. */
    public static void stream(TreeCapture capture, SnapshotOptions options, OutputStream out) throws IOException {
        try {
            new Stream(out).write(capture, options);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Writes what follows a SNAP packet (specification, quorum protocol 9.4): content only, and the signature. */
    public static void streamToLearner(TreeCapture capture, OutputStream out) throws IOException {
        try {
            new Stream(out).writeToLearner(capture);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Removes what a crash has left of snapshots. None may be in progress. */
    public void removeUnfinished() throws IOException {
        SnapshotDraft.removeAll(disk, directory);
        for (String name : disk.list(directory)) {
            if (name.startsWith(FileName.UNFINISHED)
                    && SnapshotFile.isNamed(name.substring(FileName.UNFINISHED.length()))) {
                disk.delete(directory.resolve(name));
            }
        }
    }

    private void removeAfter(Path unfinished, Exception cause) {
        try {
            disk.deleteIfExists(unfinished);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Asks the guard before each write. */
    private final class Guarded extends FilterOutputStream {
        Guarded(OutputStream file) {
            super(file);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            guard.beforeWrite(length);
            out.write(bytes, from, length);
        }
    }

    /** One pass over a capture: bytes on their way out, and the checksum of all of them. */
    private static final class Stream {
        private final OutputStream out;
        private final WireOutput buffer = new WireOutput(FLUSH_BYTES + (16 << 10));
        private final Adler32 adler = new Adler32();

        Stream(OutputStream out) {
            this.out = out;
        }

        void write(TreeCapture capture, SnapshotOptions options) throws IOException {
            SnapshotFormat.header(buffer);
            content(capture);
            SnapshotFormat.end(buffer, capture.zxid(), capture.digest(), options, this::checksum);
            flush();
            out.flush();
        }

        void writeToLearner(TreeCapture capture) throws IOException {
            content(capture);
            buffer.string(SnapshotFormat.SIGNATURE);
            flush();
            out.flush();
        }

        private void sessions(Map<Long, Integer> sessions) {
            buffer.int32(sessions.size());
            sessions.forEach((id, timeoutMs) -> {
                buffer.int64(id).int32(timeoutMs);
                flushIfFull();
            });
        }

        private void acls(Map<Long, List<Acl>> acls) {
            buffer.int32(acls.size());
            acls.forEach((id, list) -> {
                buffer.int64(id);
                Acl.writeList(buffer, list);
                flushIfFull();
            });
        }

        private void content(TreeCapture capture) {
            sessions(capture.sessions());
            acls(capture.acls());
            capture.writeNodes(buffer, this::flushIfFull);
            buffer.string(SnapshotFormat.END);
        }

        private long checksum() {
            flush();
            return adler.getValue();
        }

        private void flushIfFull() {
            if (buffer.size() >= FLUSH_BYTES) {
                flush();
            }
        }

        private void flush() {
            adler.update(buffer.array(), 0, buffer.size());
            try {
                out.write(buffer.array(), 0, buffer.size());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            buffer.clear();
        }
    }
}
