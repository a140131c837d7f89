package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.MissingTxnRange;

/**
 * Decides whether a learner that is far behind gets another part of the log before its synchronization begins (decision 0037).
 *
 * <p>The learner logs and applies a part, and then states its new last zxid. The leader forwards nothing to it meanwhile, so neither server holds
 * more than one part. The last stretch is an ordinary DIFF.
 *
 * <p>Owned by its {@link Learner}.
 */
final class LogParts {

    /** A learner that needs more than this many times its first lack is hardly faster than the writers. */
    private static final int GROWTH_MAX = 5;

    private static final long NONE = -1;

    private final long heapBytes;
    private long firstClaim = NONE;
    private long firstCount;
    private long lastClaim = NONE;

    /** {@code heapBytes} is what a part may take on the learner, or 0 if it takes no parts. */
    LogParts(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Whether the part that followed this claim had no transaction: the rest is short, or is not to be sent from the log. */
    boolean wasEmpty(long claim) {
        return claim == lastClaim;
    }

    /** Returns true if the learner is to get a part now. */
    boolean tryNext(long claim, MissingTxnRange lack, History history) {
        if (heapBytes == 0 || wasEmpty(claim)) {
            return false;
        }
        if (firstClaim == NONE) {
            firstClaim = claim;
            firstCount = lack.count();
        }
        lastClaim = claim;
        MissingTxnRange sinceFirst = history.recent().lackOf(firstClaim, history.durable());
        return sinceFirst != null && sinceFirst.count() <= GROWTH_MAX * firstCount;
    }
}
