package io.paddock.server.storage.space;

import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.io.ReserveFile;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.zab.history.History;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a follower or observer from accepting more data than fits on its disk. A failed write would terminate this process, although the
 * ensemble continues while a quorum has space. So the learner drops the connection to its leader instead, and retries until the missing
 * transactions or a snapshot fit.
 *
 * <p>Owned by the replica thread. Snapshots are received on other threads.
 */
public final class LearnerSpace {

    public static final String REASON = "this server's disk has no space for more transactions";

    private final DiskSpace space;
    private final DiskPolicy policy;
    private final Consumer<DiskEvent> events;

    /** The file size of a received snapshot that may still have to be written to the log's file system. */
    private volatile long snapshotBytes;

    /**
     * True if the received snapshot may have been written to a temporary file (a draft) during the transfer. That file may be unfinished,
     * or writing it may have failed. So the measured free space reliably accounts for the snapshot only after the snapshot has replaced the
     * data files.
     */
    private volatile boolean hasDraft;

    private volatile Supplier<Path> draft = ReceivedSnapshot.NO_DRAFT;

    /** The bytes that were received but not yet passed to the log, for example during a truncation. */
    private long heldBytes;

    /** {@code events} delivers events to the policy, and must be thread-safe. */
    public LearnerSpace(DiskSpace space, DiskPolicy policy, Consumer<DiskEvent> events) {
        this.space = space;
        this.policy = policy;
        this.events = events;
    }

    /** Returns false if the log has no space for a transaction that the leader has sent. The caller must then drop the connection. */
    public boolean tryAccept(int payloadBytes, History history, boolean serves) {
        if (history.skipsLog()) {
            return true;
        }
        heldBytes += payloadBytes + LogFormat.FRAME_BYTES;
        long unwrittenBytes = hasDraft && !history.isBeingRewritten() ? 0 : snapshotBytes;
        long keptBytes = Math.max(space.rejoinBytes(), serves ? 0 : unwrittenBytes + DiskSpace.RESTART_BYTES);
        if (heldBytes + keptBytes <= space.budget().remainingBytes()) {
            return true;
        } else if (!serves) {
            history.requestSnapshot(); // A snapshot can be far smaller than the missing transactions.
        }
        events.accept(new DiskEvent.Refused(space.log(), "transactions"));
        return false;
    }

    /** Call for every transaction that goes to the log, in any role. */
    public void onAppended(int payloadBytes) {
        space.budget().onAccepted(payloadBytes);
        heldBytes = 0;
    }

    /** See {@link DiskSpace#spoolFits}. Any thread may call this. */
    public boolean spoolFits() {
        return space.spoolFits();
    }

    /** Called when a new connection to a leader begins. */
    public void onConnected() {
        snapshotBytes = 0;
        heldBytes = 0;
        draft = ReceivedSnapshot.NO_DRAFT;
    }

    /** Supplies the space that the received snapshot still needs on the log's file system. The supplier waits for the draft's fsync. */
    public LongSupplier promisedBytes() {
        long bytes = snapshotBytes;
        Supplier<Path> file = draft;
        return () -> file.get() == null ? bytes : 0;
    }

    /**
     * Wraps a {@link SnapshotIntake} so that it aborts the transfer of a snapshot that does not fit in addition to the existing files.
     *
     * @param spools whether the intake stores the snapshot uncompressed first
     */
    public SnapshotIntake limit(SnapshotIntake intake, boolean spools) {
        if (!space.isEnforced()) {
            return intake;
        }
        return (stream, hashSeed, zxid, recordBytesMax) -> {
            SizeLimitedStream limited = new SizeLimitedStream(stream, spools);
            // Writing the file during the transfer only saves time. On a nearly full disk, it would fill the disk at
            // each attempt.
            boolean skipsDraft = !spools && policy.usage().level() != DiskLevel.NORMAL;
            ReceivedSnapshot received =
                    (skipsDraft ? SnapshotIntake.IN_MEMORY : intake).read(limited, hashSeed, zxid, recordBytesMax);
            // The file may still have to be written.
            space.data().reserveFile().releaseFor(space.fileBytesOf(limited.bytes));
            hasDraft = !skipsDraft;
            draft = received.draft();
            snapshotBytes = space.isShared() ? space.fileBytesOf(limited.bytes) : 0;
            return received;
        };
    }

    /** Aborts the transfer when the snapshot exceeds the available space. Does not close the underlying stream. */
    private final class SizeLimitedStream extends FilterInputStream {
        private final ReserveFile reserveFile = space.data().reserveFile();
        private final long limitBytes = space.availableForSnapshot() - DiskSpace.RESTART_BYTES;
        private final boolean spools;
        private long bytes;

        SizeLimitedStream(InputStream stream, boolean spools) {
            super(stream);
            this.spools = spools;
        }

        @Override
        public int read() throws IOException {
            int value = in.read();
            count(value < 0 ? 0 : 1);
            return value;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int count = in.read(into, from, length);
            count(Math.max(0, count));
            return count;
        }

        private void count(int more) throws IOException {
            bytes += more;
            if ((spools ? bytes : space.fileBytesOf(bytes)) > limitBytes) {
                events.accept(new DiskEvent.Refused(space.data(), "snapshot"));
                throw new IOException("this server's disk has no space for it");
            }
            if (spools) {
                reserveFile.releaseFor(more);
            }
        }
    }
}
