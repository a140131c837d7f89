package io.paddock.server.zab.leader;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks the unconfirmed session reports on one connection between a leader and a learner. A <em>report</em> is the list of active sessions
 * in a learner's response to a PING. Both servers count the reports, so the leader can confirm them by sending a count, and the two
 * servers' clocks are never compared.
 *
 * <p>A report is <em>confirmed</em> if the leader received it and still had a quorum afterwards. No leader can then expire a reported
 * session within its timeout, unless the expiry is already proposed ({@link ReportConfirmation#expiring}). Owned by the replica thread.
 */
public final class SessionReports {

    /** A time before all others. */
    public static final long NEVER = Long.MIN_VALUE;

    /**
     * The maximum number of expiring sessions in a PING, which keeps it within 64 KB. During a mass expiry, about half this many expiries
     * are in flight at a time.
     */
    static final int EXPIRING_MAX = 8_000;

    /** The times of the unconfirmed reports. */
    private final ArrayDeque<Long> unconfirmed = new ArrayDeque<>();

    private long confirmed;

    public void onSent(long ms) {
        unconfirmed.add(ms);
    }

    void onReceived(long ms) {
        unconfirmed.add(ms);
    }

    boolean hasConfirmed() {
        return confirmed > 0;
    }

    public boolean hasUnconfirmedBefore(long ms) {
        return unconfirmed.stream()
                        .mapToLong(Long::longValue)
                        .filter(time -> time != NEVER)
                        .findFirst()
                        .orElse(ms)
                < ms;
    }

    /**
     * Called on the receiver of the reports. Returns the data of a PING that confirms further reports, or null if there are none. The PING
     * also lists the expiring sessions. A confirmation is unsafe without that list, so nothing is confirmed while the list is too long.
     */
    byte[] confirm(ReportConfirmation confirmation) {
        Set<Long> expiring = confirmation.expiring();
        if (expiring.size() > EXPIRING_MAX) {
            return null;
        }
        long before = confirmed;
        while (!unconfirmed.isEmpty() && unconfirmed.peek() < confirmation.beforeMs()) {
            unconfirmed.remove();
            confirmed++;
        }
        if (confirmed == before) {
            return null;
        }
        WireOutput out = new WireOutput(Long.BYTES).int64(confirmed);
        if (!expiring.isEmpty()) {
            out.int32(expiring.size());
            expiring.forEach(out::int64);
        }
        return out.toByteArray();
    }

    /** Called on the sender of the reports with the data of a PING, which may be null. Returns the activity that the PING newly confirms. */
    public ReportConfirmation onConfirmation(byte[] data) {
        if (data == null) {
            return ReportConfirmation.NONE;
        }
        WireInput in = new WireInput(data);
        long count = in.int64();
        SortedSet<Long> expiring = new TreeSet<>();
        for (int left = in.remaining() == 0 ? 0 : in.int32(); left > 0; left--) {
            expiring.add(in.int64());
        }
        long latestMs = NEVER;
        for (; confirmed < count && !unconfirmed.isEmpty(); confirmed++) {
            latestMs = Math.max(latestMs, unconfirmed.remove());
        }
        return new ReportConfirmation(latestMs, expiring);
    }
}
