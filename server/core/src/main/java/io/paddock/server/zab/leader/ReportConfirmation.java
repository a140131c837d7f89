package io.paddock.server.zab.leader;

import java.util.Collections;
import java.util.SortedSet;

/**
 * Describes which session activity a leader has {@linkplain SessionReports confirmed}. Immutable.
 *
 * @param beforeMs the activity that this server recorded before this time is confirmed
 * @param expiring the sessions that are excluded from the confirmation, because the leader has proposed their expiry but not yet applied
 *     it. Their activity may have reached the leader too late.
 */
public record ReportConfirmation(long beforeMs, SortedSet<Long> expiring) {

    public static final ReportConfirmation NONE =
            new ReportConfirmation(SessionReports.NEVER, Collections.emptySortedSet());

    /** Returns the later of the two confirmations. */
    public ReportConfirmation orLater(ReportConfirmation other) {
        return other.beforeMs > beforeMs ? other : this;
    }
}
