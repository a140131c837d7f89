package io.paddock.server.zab.leader;

import java.util.Collections;
import java.util.SortedSet;

/**
 * Which session activity a leader has {@linkplain SessionReports confirmed}. Immutable.
 *
 * @param beforeMs the activity that this server took before that time is confirmed
 * @param expiring the exceptions: sessions whose expiry was proposed and not yet applied by the leader. Their activity may have come too late
 */
public record ReportConfirmation(long beforeMs, SortedSet<Long> expiring) {

    public static final ReportConfirmation NONE =
            new ReportConfirmation(SessionReports.NEVER, Collections.emptySortedSet());

    /** Returns the confirmation that reaches further. */
    public ReportConfirmation orLater(ReportConfirmation other) {
        return other.beforeMs > beforeMs ? other : this;
    }
}
