package io.paddock.server.zab;

/**
 * How long this peer bears the silence of a leader that sends PINGs often. It learns from silences that ended: what a leader
 * came back from once is taken for its way to be, and the next leader is given twice as long, for a while. So machines that
 * pause longer than others are not left again and again. Where such pauses recur, the longer of the last two is
 * remembered for several times what lay between them.
 *
 * <p>Leaving a leader that lives costs an election. It counts on never being left sooner than the least limit ({@link QuorumSilence}).
 *
 * <p>Owned by the replica thread.
 */
public final class SilenceLimit {

    /** Longer than the time between two full collections of a server that has few of them. */
    private static final long REMEMBERED_MS = 10 * 60_000;

    private static final long REMEMBERED_MS_MAX = 24 * 3_600_000L;
    private static final int REMEMBERED_GAPS = 4;

    private static final long NEVER = Long.MIN_VALUE;
    private static final long NOBODY = Long.MIN_VALUE;

    private final long leastMs;
    private final long mostMs;
    private long learnedMs;
    private long learnedAtMs;

    /** The last silence that the least limit does not bear. */
    private long exceedingMs;

    private long exceededAtMs = NEVER;
    private long recurringMs;
    private long recurringUntilMs = NEVER;
    private long left = NOBODY;
    private long leftAtMs;
    /** The limit of that moment. */
    private long leftAfterMs;

    public SilenceLimit(ZabOptions options) {
        this.mostMs = options.syncLimitMs();
        this.leastMs = Math.min(options.silenceMs(), mostMs);
        this.learnedMs = leastMs;
    }

    public long ms(long nowMs) {
        if (nowMs - learnedAtMs > REMEMBERED_MS) {
            learnedMs = leastMs;
        }
        return nowMs > recurringUntilMs ? learnedMs : Math.max(learnedMs, recurringMs);
    }

    /** A silence ended by itself. */
    void cameBack(long silenceMs, long nowMs) {
        long wantedMs = Math.min(mostMs, 2 * silenceMs);
        if (wantedMs > leastMs && (wantedMs >= learnedMs || nowMs - learnedAtMs > REMEMBERED_MS)) {
            learnedMs = wantedMs;
            learnedAtMs = nowMs;
        }
        if (silenceMs >= leastMs) {
            onExceeded(silenceMs, nowMs);
        }
    }

    private void onExceeded(long silenceMs, long nowMs) {
        if (exceededAtMs != NEVER && nowMs - exceededAtMs < REMEMBERED_MS_MAX) {
            long forMs = Math.min(REMEMBERED_MS_MAX, REMEMBERED_GAPS * (nowMs - exceededAtMs));
            if (nowMs + forMs >= recurringUntilMs) { // A bad minute does not inherit the memory of rare pauses.
                recurringMs = Math.min(mostMs, 2 * Math.max(silenceMs, exceedingMs));
                recurringUntilMs = nowMs + forMs;
            }
        }
        exceedingMs = silenceMs;
        exceededAtMs = nowMs;
    }

    /** This leader was left because it was silent for as long as this peer can bear. */
    void gaveUp(long leader, long nowMs) {
        left = leader;
        leftAtMs = nowMs;
        leftAfterMs = ms(nowMs);
    }

    /**
     * This peer says that it leads. If it is the one that was given up it is alive: a process that was started in its place
     * would look for a leader. That was a false alarm if twice the limit would have been enough for it. What comes back
     * later has hung, and the next that hangs shall not be borne longer for it.
     */
    public void onLeading(long sid, long nowMs) {
        if (sid == left) {
            left = NOBODY;
            if (nowMs - leftAtMs < leftAfterMs) {
                cameBack(leftAfterMs, nowMs);
            }
        }
    }
}
