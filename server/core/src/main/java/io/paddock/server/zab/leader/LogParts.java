package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.MissingTxnRange;

/**
 * Decides whether a learner that is far behind gets another part of the log before its synchronization begins (decision 0037).
 *
 * <p>The learner logs and applies a part, and then reports its new last zxid. The leader forwards nothing to the learner meanwhile, so
 * neither server holds more than one part. The remaining transactions are sent as an ordinary DIFF.
 *
 * <p>Owned by its {@link Learner}.
 */
final class LogParts {

    /**
     * The leader stops sending parts once the total exceeds this multiple of the transactions that the learner lacked at first. Such a
     * learner is hardly faster than the clients that write.
     */
    private static final int GROWTH_MAX = 5;

    private static final long NONE = -1;

    private final long heapBytes;
    private long firstLearnerZxid = NONE;
    private long firstCount;
    private long lastLearnerZxid = NONE;

    /** {@code heapBytes} is the heap that one part may use on the learner, or 0 if the learner accepts no parts. */
    LogParts(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    long heapBytes() {
        return heapBytes;
    }

    /**
     * True if the learner reports the same zxid again, which means that the last part was empty. The remaining transactions are then few,
     * or must not be sent from the log.
     */
    boolean wasEmpty(long learnerZxid) {
        return learnerZxid == lastLearnerZxid;
    }

    /** Returns true if the leader should send the learner a part now. */
    boolean tryNext(long learnerZxid, MissingTxnRange missing, History history) {
        if (heapBytes == 0 || wasEmpty(learnerZxid)) {
            return false;
        }
        if (firstLearnerZxid == NONE) {
            firstLearnerZxid = learnerZxid;
            firstCount = missing.count();
        }
        lastLearnerZxid = learnerZxid;
        MissingTxnRange sinceFirst = history.recent().lackOf(firstLearnerZxid, history.durable());
        return sinceFirst != null && sinceFirst.count() <= GROWTH_MAX * firstCount;
    }
}
