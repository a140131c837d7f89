package io.paddock.server.zab.history;

/**
 * Tells one run of {@code paddock recover} from another. The epoch cannot: an abandoned attempt may have a higher one than the recovery in use, or the same.
 *
 * @param epoch 0 for a history that was never recovered
 * @param stamp the fingerprint of the parent, then a random number. The parent is the last recovery that had served the survivor's data. Release 1.1.0
 *     neither writes nor reports a stamp, which is then 0
 */
public record RecoveryId(long epoch, long stamp) {

    public static final RecoveryId NONE = new RecoveryId(0, 0);

    /** A stamp is stored as a ctime, and 40 bits are a date in the past. */
    private static final int BITS = 20;

    private static final int MASK = (1 << BITS) - 1;

    /** Returns the ID for a recovery of this history, on a server with that current epoch. */
    public RecoveryId next(long currentEpoch, long newEpoch, long random) {
        long parent = hasServed(currentEpoch) ? fingerprint() : parent();
        return new RecoveryId(newEpoch, (parent << BITS) | (1 + Math.floorMod(random, MASK)));
    }

    public boolean exists() {
        return epoch > 0;
    }

    /** Returns 0 only for {@link #NONE}. */
    public int fingerprint() {
        return exists() ? 1 + Math.floorMod(epoch + stamp, MASK) : 0;
    }

    private long parent() {
        return stamp >>> BITS;
    }

    public boolean isSame(RecoveryId other) {
        return epoch == other.epoch && (stamp == other.stamp || stamp == 0 || other.stamp == 0);
    }

    /** Whether the operator made this recovery to replace that history. */
    public boolean follows(RecoveryId other) {
        return epoch > other.epoch && (!other.exists() || parent() == other.fingerprint());
    }

    /** Whether a server with that current epoch has had a leader since. A copy has the recovery's epoch, and the survivor has the next. */
    public boolean hasServed(long currentEpoch) {
        return exists() && currentEpoch > epoch + 1;
    }

    /** Whether the writes from before this recovery are also given up, or kept, by the other. */
    public boolean sharesPastWith(RecoveryId other) {
        return parent() == 0 || parent() == other.parent() || parent() == other.fingerprint();
    }

    /**
     * Whether a server with this recovery may take the other's data without an operator. A mere copy loses nothing. The current epoch cannot identify one,
     * because a crash may leave it behind a leader's snapshot.
     */
    public boolean yieldsTo(RecoveryId other, long acceptedEpoch) {
        return other.follows(this) || (other.epoch > epoch && acceptedEpoch == epoch && sharesPastWith(other));
    }
}
