package io.paddock.server.zab.history;

import io.paddock.common.Zxid;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The last zxid of each recent epoch in a history, with no epoch omitted. The zxids of an epoch are consecutive, so
 * these ends identify every transaction of those epochs and of the current epoch. The log cannot provide this
 * information: a log written by ZooKeeper 3.9 may lack the end of an epoch, or contain transactions that were never
 * committed (hazard H11).
 *
 * <p>Owned by its {@link RecentTxns}.
 */
final class EpochEnds {

    /** Who is further behind is sent a snapshot. */
    private static final int EPOCHS_MAX = 64;

    private final ArrayDeque<Long> ends = new ArrayDeque<>();

    /** The history goes on from the one zxid to the other. */
    void onNext(long last, long zxid) {
        if (Zxid.epoch(zxid) != Zxid.epoch(last)) {
            ends.add(last);
            if (ends.size() > EPOCHS_MAX) {
                ends.remove();
            }
        }
    }

    /** Returns the last end before that zxid, or -1. */
    long lastBefore(long zxid) {
        return ends.stream().filter(end -> end < zxid).max(Long::compare).orElse(-1L);
    }

    void clear() {
        ends.clear();
    }

    /** The history ends with that zxid from now on. */
    void truncate(long zxid) {
        ends.removeIf(end -> end >= zxid);
    }

    /**
     * The transactions behind the claim, up to a later zxid of this history. None unless the claim is known to be a prefix of it.
     */
    List<MissingTxnRange.Span> between(long claim, long upTo) {
        List<Long> lasts = new ArrayList<>(ends);
        lasts.removeIf(end -> end < claim || end >= upTo);
        lasts.add(upTo);
        List<MissingTxnRange.Span> spans = new ArrayList<>();
        if (Zxid.epoch(lasts.get(0)) == Zxid.epoch(claim)) {
            for (long last : lasts) {
                long first = Math.max(claim, Zxid.of(Zxid.epoch(last), 0)) + 1;
                if (first <= last) {
                    spans.add(new MissingTxnRange.Span(first, last));
                }
            }
        }
        return spans;
    }
}
