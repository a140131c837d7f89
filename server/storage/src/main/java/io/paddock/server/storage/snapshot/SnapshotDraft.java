package io.paddock.server.storage.snapshot;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.BackgroundFileWork;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.io.WritePace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.zip.Adler32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a leader's snapshot to a temporary file, the <em>draft</em>, while the snapshot is still arriving. The leader's stream lacks only
 * the file's header and checksums. The file has a temporary name that servers ignore, until {@link SnapshotWriter#tryAdopt} renames it.
 *
 * <p>The draft only saves time. If the disk fails or falls behind, the server abandons the draft and writes the tree afterwards. So a draft
 * can be deleted at any time. The next draft, snapshot or start removes a leftover draft.
 *
 * <p>Owned by the receiving thread, and after {@link #finish} by a background thread.
 */
public final class SnapshotDraft implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDraft.class);

    private static final String PREFIX = FileName.UNFINISHED + "received.";

    /**
     * The draft is abandoned if more than this many bytes are not yet fsynced. A larger backlog would lengthen the final fsync, during
     * which the leader gets no response. Waiting for the disk instead would slow the leader's transfer to the speed of this disk.
     */
    static final long UNFORCED_BYTES_MAX = 2L * WritePace.PIECE_BYTES_MAX;

    private final Disk disk;
    private final Path path;
    private final Adler32 adler = new Adler32();

    /** Null if the file could not be created. */
    private DiskFile file;

    private final BackgroundFileWork fsyncs = new BackgroundFileWork((from, to) -> file.force());
    private long position;
    private boolean abandoned;
    private boolean finished;

    private SnapshotDraft(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    public static SnapshotDraft begin(Disk disk, Path directory) {
        String name = PREFIX + Long.toHexString(ThreadLocalRandom.current().nextLong());
        SnapshotDraft draft = new SnapshotDraft(disk, directory.resolve(name));
        try {
            removeAll(disk, directory);
            draft.file = disk.create(draft.path);
        } catch (IOException e) {
            draft.fail(e);
        }
        WireOutput header = new WireOutput();
        SnapshotFormat.header(header);
        draft.append(header);
        return draft;
    }

    public static void removeAll(Disk disk, Path directory) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.startsWith(PREFIX) && name.substring(PREFIX.length()).matches("[0-9a-f]+")) {
                remove(disk, directory.resolve(name));
            }
        }
    }

    public static void remove(Disk disk, Path draft) {
        try {
            disk.delete(draft);
        } catch (IOException e) {
            LOG.debug("Cannot delete the temporary snapshot {}: {}", draft, e.toString());
        }
    }

    void append(byte[] bytes, int from, int length) {
        if (!abandoned && position - fsyncs.done() > UNFORCED_BYTES_MAX) {
            abandoned = true;
            LOG.info("The disk is slower than the leader's snapshot transfer; the snapshot will be written"
                    + " after the transfer");
        }
        if (abandoned) {
            return;
        }
        try {
            file.write(position, ByteBuffer.wrap(bytes, from, length));
            adler.update(bytes, from, length);
            position += length;
            fsyncs.reached(position);
        } catch (IOException e) {
            fail(e);
        }
    }

    private void append(WireOutput bytes) {
        append(bytes.array(), 0, bytes.size());
        bytes.clear();
    }

    /** Abandons the draft, so that it leaves no file. Call before {@link #finish}. */
    void giveUp() {
        abandoned = true;
    }

    /**
     * Completes the file after the last znode. The returned supplier waits for the fsync and returns the file, or null if the draft was
     * abandoned. This method itself does not wait for the disk: if the connection closed meanwhile, the whole received tree would be lost.
     */
    public Supplier<Path> finish(long zxid, long digest, SnapshotOptions options) {
        WireOutput end = new WireOutput();
        SnapshotFormat.end(end, zxid, digest, options, () -> {
            append(end);
            return adler.getValue();
        });
        append(end);
        finished = true;
        return CompletableFuture.supplyAsync(this::syncOrDelete, BackgroundFileWork::inBackground)::join;
    }

    /** Waits for the fsync, and returns the complete file. If the draft is incomplete, deletes it and returns null. */
    private Path syncOrDelete() {
        if (file == null) {
            return null;
        }
        try (DiskFile open = file) {
            fsyncs.await();
            if (finished && !abandoned) {
                open.force();
                return path;
            }
        } catch (IOException e) {
            fail(e);
        }
        remove(disk, path);
        return null;
    }

    private void fail(IOException cause) {
        abandoned = true;
        LOG.warn(
                "Cannot write {}: {}. The snapshot will be written again after the transfer from the" + " leader",
                path,
                cause.toString());
    }

    @Override
    public void close() {
        if (!finished) {
            syncOrDelete();
        }
    }
}
