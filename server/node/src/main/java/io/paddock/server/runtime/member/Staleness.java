package io.paddock.server.runtime.member;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;

/**
 * Measures how stale this server's data is: how long ago the server was last known to have every committed write. The replica thread
 * updates the value, and any thread reads it.
 *
 * <p>Counting missing transactions cannot measure that, because the leader's commit messages wait in the same queue as the writes. Instead,
 * a Paddock leader confirms each PING response of this server. The confirmation arrives after all earlier commits, so the server has every
 * write that was committed before it sent that response. This needs no comparison of clocks, and an idle ensemble shows no lag.
 */
final class Staleness {

    private volatile long upToDateAtMs;
    private boolean wasServing;

    /** @param dataAgeMs the age of the newest write on disk; this is the initial staleness */
    Staleness(long nowMs, long dataAgeMs) {
        upToDateAtMs = nowMs - Math.max(0, dataAgeMs);
    }

    void afterStep(EnsembleRole role, long nowMs) {
        if (role.serves()) {
            // A ZooKeeper leader sends no confirmations, so being connected has to count as up to date.
            boolean getsConfirmations = wasServing && role instanceof InSync && role.leadership() != null;
            long knownMs = getsConfirmations ? role.confirmation().beforeMs() : nowMs;
            if (knownMs > upToDateAtMs) {
                upToDateAtMs = knownMs;
            }
        }
        wasServing = role.serves();
    }

    long ms(long nowMs) {
        return Math.max(0, nowMs - upToDateAtMs);
    }
}
