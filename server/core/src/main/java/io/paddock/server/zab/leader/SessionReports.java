package io.paddock.server.zab.leader;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.ArrayDeque;

/**
 * The unconfirmed answers to PINGs on one link. Each answer reports the active sessions. Both ends count the answers, so a leader
 * confirms them by their number, and the two clocks are never compared.
 *
 * <p>A report is <em>confirmed</em> if the leader received it and still had a quorum afterwards. No leader can then expire a reported session
 * within its timeout. Owned by the replica thread.
 */
public final class SessionReports {

    /** A time before all others. */
    public static final long NEVER = Long.MIN_VALUE;

    private final ArrayDeque<Long> timesMs = new ArrayDeque<>();
    private long confirmed;

    /**
     * Adds a report.
     *
     * @param ms when this server sent or received the report
     */
    public void add(long ms) {
        timesMs.add(ms);
    }

    boolean hasConfirmed() {
        return confirmed > 0;
    }

    public boolean hasUnconfirmedBefore(long ms) {
        return timesMs.stream().filter(time -> time != NEVER).findFirst().orElse(ms) < ms;
    }

    /** For the receiver: confirms the reports that arrived before that time. Returns the data of a PING, or null if there are none. */
    byte[] confirmBefore(long ms) {
        long before = confirmed;
        while (!timesMs.isEmpty() && timesMs.peek() < ms) {
            timesMs.remove();
            confirmed++;
        }
        return confirmed == before
                ? null
                : new WireOutput(Long.BYTES).int64(confirmed).toByteArray();
    }

    /** For the sender: takes the data of a PING. Returns the time of the latest report that it confirms, or {@link #NEVER}. */
    public long onConfirmation(byte[] data) {
        long count = data == null ? 0 : new WireInput(data).int64();
        long latestMs = NEVER;
        for (; confirmed < count && !timesMs.isEmpty(); confirmed++) {
            latestMs = Math.max(latestMs, timesMs.remove());
        }
        return latestMs;
    }
}
