package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.MissingTxnRange;

/**
 * Decides whether a learner that is far behind gets another part of the log before its synchronization begins (decision 0037).
 *
 * <p>The learner logs and applies a part, and then reports its new last zxid, called its claim. The leader forwards nothing to the learner
 * meanwhile, so neither server holds more than one part. The remaining transactions are sent as an ordinary DIFF.
 *
 * <p>Owned by its {@link Learner}.
 */
final class LogParts {

    /** A learner that needs more than this multiple of the transactions that it first lacked is hardly faster than the writers. */
    private static final int GROWTH_MAX = 5;

    private static final long NONE = -1;

    private final long heapBytes;
    private long firstClaim = NONE;
    private long firstCount;
    private long lastClaim = NONE;

    /** {@code heapBytes} is the heap that one part may use on the learner, or 0 if the learner accepts no parts. */
    LogParts(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** True if the part after this claim was empty. The remainder is then short, or must not be sent from the log. */
    boolean wasEmpty(long claim) {
        return claim == lastClaim;
    }

    /** Returns true if the leader should send the learner a part now. */
    boolean tryNext(long claim, MissingTxnRange missing, History history) {
        if (heapBytes == 0 || wasEmpty(claim)) {
            return false;
        }
        if (firstClaim == NONE) {
            firstClaim = claim;
            firstCount = missing.count();
        }
        lastClaim = claim;
        MissingTxnRange sinceFirst = history.recent().lackOf(firstClaim, history.durable());
        return sinceFirst != null && sinceFirst.count() <= GROWTH_MAX * firstCount;
    }
}
