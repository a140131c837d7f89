package io.paddock.server.storage.snapshot;

import java.util.Random;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows when a snapshot is due (storage, section 8): after a start that had much to replay, at a new leader, and whenever the log has grown
 * by somewhere between half of the configured amount and all of it, by luck, so that the members of an ensemble do not take
 * theirs at the same time. A member that has no leader may show more than was agreed upon: what is due then is taken when it
 * has one. Any thread.
 */
public final class SnapshotSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

    private final long snapCount;
    private final long snapSizeBytes;
    private final long replayedMin;
    private final Random random;
    private final BooleanSupplier take;
    private long recordsMax;
    private long bytesMax;
    private boolean agreed;
    private boolean owed;

    /** The log has transactions for which no snapshot has been begun. */
    private boolean unsaved;

    /** There have been writes, and since the log was rolled less than half of what makes the next snapshot due. */
    private boolean early;

    /**
     * @param snapCount records of log per snapshot; less than 2 counts as 2
     * @param snapSizeBytes bytes of log per snapshot; 0 or less = no limit
     * @param replayedMin records that are not to be replayed at the next start again
     * @param take asks for a snapshot; false if none can be taken now
     */
    public SnapshotSchedule(int snapCount, long snapSizeBytes, long replayedMin, Random random, BooleanSupplier take) {
        this.snapCount = Math.max(2, snapCount);
        this.snapSizeBytes = snapSizeBytes;
        this.replayedMin = replayedMin;
        this.random = random;
        this.take = take;
        draw();
    }

    private void draw() {
        recordsMax = someOf(snapCount);
        bytesMax = someOf(snapSizeBytes);
    }

    private long someOf(long most) {
        long half = most / 2;
        return half + (long) (random.nextDouble() * half);
    }

    /**
     * To be called once, behind recovery.
     *
     * @param replayed records of the log
     * @param written whether recovery has left a snapshot of its result
     */
    public synchronized void onRecovered(long replayed, boolean written) {
        owed = replayed >= replayedMin && !written;
        unsaved = replayed > 0 && !written;
    }

    /** This member has become the leader. Operators restart a quiet ensemble to get a snapshot that has everything, as Apache's leader writes one. */
    public synchronized void onLeading() {
        owed |= unsaved;
    }

    /** What this server shows is agreed upon. To be called whenever that is so: it costs nothing when nothing is owed. */
    public synchronized void onAgreed() {
        agreed = true;
        owed = owed && !tryTake();
    }

    private boolean tryTake() {
        boolean taken = take.getAsBoolean();
        unsaved &= !taken;
        return taken;
    }

    /** Its leader is lost, or it ends. */
    public synchronized void onAgreementLost() {
        agreed = false;
    }

    public synchronized boolean isAgreed() {
        return agreed;
    }

    /** Whether the log is to be rolled for a snapshot; given is what was written since it was rolled last. */
    public synchronized boolean isDue(long records, long bytes) {
        unsaved = true;
        early = !exceeds(2 * records, 2 * bytes);
        return exceeds(records, bytes);
    }

    /** Whether a snapshot should give way: there are writes, the next one is far, and no leader or end waits for the files. */
    public synchronized boolean hasTime() {
        return agreed && early;
    }

    private boolean exceeds(long records, long bytes) {
        return records > recordsMax || (snapSizeBytes > 0 && bytes > bytesMax);
    }

    /** The log was rolled. */
    public synchronized void onRolled() {
        draw();
        // Not only with the next batch, which waits for a new file: the snapshot would set out in a hurry.
        early = true;
        if (!agreed) {
            owed = true;
        } else if (!tryTake()) {
            LOG.warn("Too busy to snap, skipping");
        }
    }
}
