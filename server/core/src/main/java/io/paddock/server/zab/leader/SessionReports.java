package io.paddock.server.zab.leader;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.wire.Touch;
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

    /** @param touches the data of the response; null on the sending server */
    @SuppressWarnings("ArrayRecordComponent") // Reports are never compared.
    private record Report(long ms, byte[] touches) {
        boolean namesAny(Set<Long> sessions) {
            return !sessions.isEmpty()
                    && Touch.readAll(touches).stream().anyMatch(touch -> sessions.contains(touch.sessionId()));
        }
    }

    private final ArrayDeque<Report> unconfirmed = new ArrayDeque<>();
    private long confirmed;

    public void onSent(long ms) {
        unconfirmed.add(new Report(ms, null));
    }

    void onReceived(long ms, byte[] touches) {
        unconfirmed.add(new Report(ms, touches));
    }

    boolean hasConfirmed() {
        return confirmed > 0;
    }

    public boolean hasUnconfirmedBefore(long ms) {
        return unconfirmed.stream()
                        .mapToLong(Report::ms)
                        .filter(time -> time != NEVER)
                        .findFirst()
                        .orElse(ms)
                < ms;
    }

    /**
     * Called on the receiver of the reports. Returns the data of a PING that confirms further reports, or null if there are none. The PING
     * also lists the expiring sessions, unless the list is too long or the sender does not support it. Without the list, confirmation stops
     * at the first report that names an expiring session, until the expiry is committed.
     *
     * @param understandsExpiring whether the sender of the reports reads the list
     */
    byte[] confirm(ReportConfirmation confirmation, boolean understandsExpiring) {
        Set<Long> expiring = confirmation.expiring();
        boolean includesExpiring = understandsExpiring && expiring.size() <= EXPIRING_MAX;
        long before = confirmed;
        while (!unconfirmed.isEmpty()
                && unconfirmed.peek().ms < confirmation.beforeMs()
                && (includesExpiring || !unconfirmed.peek().namesAny(expiring))) {
            unconfirmed.remove();
            confirmed++;
        }
        if (confirmed == before) {
            return null;
        }
        WireOutput out = new WireOutput(Long.BYTES).int64(confirmed);
        if (includesExpiring && !expiring.isEmpty()) {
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
            latestMs = Math.max(latestMs, unconfirmed.remove().ms);
        }
        return new ReportConfirmation(latestMs, expiring);
    }
}
