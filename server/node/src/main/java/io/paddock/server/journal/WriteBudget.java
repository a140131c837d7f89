package io.paddock.server.journal;

import io.paddock.server.journal.JournalEvent.Priority;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket for the events of one priority. It limits how many bytes these events may add to the session {@link Journal}. It allows
 * one burst, and refills by twice the burst size per hour. The bursts of all priorities add up to less than half of the journal, so no load
 * can overwrite the last half hour. Owned by the thread that writes.
 */
final class WriteBudget {

    private static final double REFILL_NANOS = (double) TimeUnit.MINUTES.toNanos(30);

    private final double burstBytes;
    private double bytes;
    private long refilledNanos;

    WriteBudget(Priority priority, long journalBytes, long nowNanos) {
        int share = switch (priority) {
            case ROUTINE -> 4;
            case FAILURE -> 8;
            case SERVER -> 32;
        };
        this.burstBytes = (double) journalBytes / share;
        this.bytes = burstBytes;
        this.refilledNanos = nowNanos;
    }

    /** Whether any budget is left. The last event may overdraw the budget, so that the caller need not encode an event that is then dropped. */
    boolean isAvailable(long nowNanos) {
        bytes = Math.min(burstBytes, bytes + burstBytes * (double) (nowNanos - refilledNanos) / REFILL_NANOS);
        refilledNanos = nowNanos;
        return bytes > 0;
    }

    void spend(int lineBytes) {
        bytes -= lineBytes;
    }
}
