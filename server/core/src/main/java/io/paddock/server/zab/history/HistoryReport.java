package io.paddock.server.zab.history;

import io.paddock.server.zab.wire.HistoryEnd;

/**
 * What a server reports to an operator about its data, even without a quorum.
 *
 * @param end has the zxid -1 if the server has no data
 * @param highestEpoch the highest epoch that the server knows
 * @param recoveredEpoch the epoch of the newest recovery that the server knows, or 0
 */
public record HistoryReport(HistoryEnd end, long highestEpoch, long recoveredEpoch) {}
