package io.paddock.server.zab.history;

import io.paddock.common.Zxid;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The last zxid of each recent epoch in a history, with no epoch omitted. The zxids of an epoch are consecutive, so these last zxids
 * identify every transaction of those epochs and of the current epoch. The log cannot provide this information: a log written by ZooKeeper
 * 3.9 may lack the end of an epoch, or contain transactions that were never committed (hazard H11).
 *
 * <p>Owned by its {@link RecentTxns}.
 */
final class EpochEnds {

    /** A learner that is more epochs behind than this gets a snapshot. */
    private static final int EPOCHS_MAX = 64;

    private final ArrayDeque<Long> ends = new ArrayDeque<>();

    /** Called when the history is extended from {@code last} to {@code zxid}. */
    void onNext(long last, long zxid) {
        if (Zxid.epoch(zxid) != Zxid.epoch(last)) {
            ends.add(last);
            if (ends.size() > EPOCHS_MAX) {
                ends.remove();
            }
        }
    }

    /** Returns the highest zxid that is the last of its epoch and is lower than the given zxid, or -1. */
    long lastBefore(long zxid) {
        return ends.stream().filter(end -> end < zxid).max(Long::compare).orElse(-1L);
    }

    void clear() {
        ends.clear();
    }

    /** Called when the history has been truncated to the given zxid. */
    void truncate(long zxid) {
        ends.removeIf(end -> end >= zxid);
    }

    /**
     * Returns the transactions that a learner is missing, from after {@code learnerZxid} up to and including {@code upTo}. The result is
     * empty unless the learner's history is known to be a prefix of this history.
     */
    List<MissingTxnRange.Span> between(long learnerZxid, long upTo) {
        List<Long> lastZxids = new ArrayList<>(ends);
        lastZxids.removeIf(end -> end < learnerZxid || end >= upTo);
        lastZxids.add(upTo);
        List<MissingTxnRange.Span> spans = new ArrayList<>();
        if (Zxid.epoch(lastZxids.get(0)) == Zxid.epoch(learnerZxid)) {
            for (long last : lastZxids) {
                long first = Math.max(learnerZxid, Zxid.of(Zxid.epoch(last), 0)) + 1;
                if (first <= last) {
                    spans.add(new MissingTxnRange.Span(first, last));
                }
            }
        }
        return spans;
    }
}
