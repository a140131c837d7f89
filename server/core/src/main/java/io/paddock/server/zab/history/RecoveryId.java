package io.paddock.server.zab.history;

/**
 * Identifies one run of {@code paddock recover}. The epoch is not enough, because an abandoned attempt may have the same epoch as the
 * recovery in use, or a higher one.
 *
 * @param epoch 0 for a history that was never recovered
 * @param stamp the {@linkplain #fingerprint fingerprint} of the parent recovery, followed by a random number. The parent is the last
 *     earlier recovery under which the recovered data had a leader. It is 0 in data that release 1.1.0 recovered.
 */
public record RecoveryId(long epoch, long stamp) {

    public static final RecoveryId NONE = new RecoveryId(0, 0);

    /** The size of each half of a stamp. A stamp is stored as a ctime, and any 40-bit value is a date in the past. */
    private static final int BITS = 20;

    private static final int MASK = (1 << BITS) - 1;

    /** Returns the ID for a recovery of this history, on a server with the given current epoch. */
    public RecoveryId next(long currentEpoch, long newEpoch, long random) {
        long parent = hasServed(currentEpoch) ? fingerprint() : parent();
        return new RecoveryId(newEpoch, (parent << BITS) | (1 + Math.floorMod(random, MASK)));
    }

    public boolean exists() {
        return epoch > 0;
    }

    /** Returns a short hash of this ID. It is 0 only for {@link #NONE}. */
    public int fingerprint() {
        return exists() ? 1 + Math.floorMod(epoch + stamp, MASK) : 0;
    }

    private long parent() {
        return stamp >>> BITS;
    }

    public boolean isSame(RecoveryId other) {
        return epoch == other.epoch && (stamp == other.stamp || stamp == 0 || other.stamp == 0);
    }

    /** True if the operator made this recovery to replace the history of the other recovery. */
    public boolean follows(RecoveryId other) {
        return epoch > other.epoch && (!other.exists() || parent() == other.fingerprint());
    }

    /**
     * True if a server with the given current epoch has had a leader since this recovery. Before that, the server on which the command ran
     * has the current epoch {@code epoch + 1}, and a server with a copy of its snapshot has the current epoch {@code epoch}.
     */
    public boolean hasServed(long currentEpoch) {
        return exists() && currentEpoch > epoch + 1;
    }

    /** True if the other recovery discards and keeps the same earlier writes as this recovery. */
    public boolean sharesPastWith(RecoveryId other) {
        return parent() == 0 || parent() == other.parent() || parent() == other.fingerprint();
    }

    /**
     * True if a server with this recovery may adopt the other recovery's data without an operator. A server that has only a copy of the
     * recovered snapshot loses nothing. Such a server is recognized by its accepted epoch. The current epoch is not reliable for this,
     * because after a crash it may be older than a snapshot that a leader has sent.
     */
    public boolean yieldsTo(RecoveryId other, long acceptedEpoch) {
        return other.follows(this) || (other.epoch > epoch && acceptedEpoch == epoch && sharesPastWith(other));
    }
}
