package io.paddock.server.storage.history;

import java.util.List;

/**
 * One page of znode changes, as returned by a {@link HistorySearch}.
 *
 * @param changes newest first
 * @param next where the next page begins; null if the search has reached the oldest log
 * @param oldest the oldest transaction in the logs; null if there is none
 * @param gaps the ranges of transactions that are missing from the part of the history that this page covers, oldest first
 * @param warnings sentences about other reasons why changes may be missing
 * @param transactions the number of transactions that the search has read to find the changes
 */
public record HistoryPage(
        List<ZnodeChange> changes,
        Position next,
        Oldest oldest,
        List<Gap> gaps,
        List<String> warnings,
        long transactions) {

    /** The oldest transaction in the logs. */
    public record Oldest(long zxid, long timeMs) {}

    /**
     * Transactions between these two zxids are missing.
     *
     * @param before {@link Long#MAX_VALUE} if the gap is at the end of the logs
     */
    public record Gap(long after, long before, String reason) {}
}
