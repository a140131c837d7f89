package io.paddock.server.zab.history;

/**
 * Computes how far {@code paddock recover} or a restore must raise the epoch, so that new zxids are higher than any zxid on an unreachable
 * server (decision 0023).
 */
public final class EpochMargin {

    /** An epoch has 31 bits. This limit leaves some epochs for later elections. */
    public static final long EPOCH_MAX = Integer.MAX_VALUE - (1L << 24);

    /** The fixed part of the margin. It is far more than the number of elections that a server can miss while it is a member. */
    private static final long ELECTIONS = 4_096;

    private static final long AGE_MS_MAX = 10L * 365 * 24 * 3_600_000;

    private EpochMargin() {}

    /**
     * Returns an epoch that is higher than any epoch that a history can have reached. The history was at {@code epoch} at a time
     * {@code ageMs} in the past.
     */
    public static long above(long epoch, long ageMs) {
        return epoch + ELECTIONS + forAge(ageMs);
    }

    /**
     * Returns the margin in epochs for data of the given age: about 120 for a minute, 4,600 for a day and 89,000 for a year. So if the same
     * data is recovered twice, the second recovery gets a higher epoch, even if it knows nothing of the first. The margin grows
     * sublinearly, so that neither old data nor a wrong clock exhausts the epochs.
     */
    public static long forAge(long ageMs) {
        return (long) Math.sqrt((double) Math.max(0, Math.min(ageMs, AGE_MS_MAX))) / 2;
    }
}
