package io.paddock.server.runtime.member;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;

/**
 * How long ago this server was last known to have every committed write. The replica thread updates it, and any thread reads it.
 *
 * <p>A count of transactions cannot measure that, because the leader's announcements wait in the same queue as the writes. But a
 * leader confirms each response to a PING, and that confirmation arrives after all earlier commits. So no clocks are compared, and an
 * idle ensemble shows no lag.
 */
final class Staleness {

    private volatile long currentAtMs;
    private boolean wasServing;

    /** @param dataAgeMs the age of the newest write on disk, which is all that a server knows after its start */
    Staleness(long nowMs, long dataAgeMs) {
        currentAtMs = nowMs - Math.max(0, dataAgeMs);
    }

    void afterStep(EnsembleRole role, long nowMs) {
        if (role.serves()) {
            // A ZooKeeper leader sends no confirmations, so being connected has to count as up to date.
            boolean getsConfirmations = wasServing && role instanceof InSync && role.leadership() != null;
            long knownMs = getsConfirmations ? role.confirmation().beforeMs() : nowMs;
            if (knownMs > currentAtMs) {
                currentAtMs = knownMs;
            }
        }
        wasServing = role.serves();
    }

    long ms(long nowMs) {
        return Math.max(0, nowMs - currentAtMs);
    }
}
