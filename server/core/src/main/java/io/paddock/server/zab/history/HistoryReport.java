package io.paddock.server.zab.history;

import io.paddock.server.zab.wire.HistoryEnd;

/**
 * What a server tells an operator about its data, also without a quorum.
 *
 * @param end has the zxid -1 if the server has no data
 * @param highestEpoch of all that the server knows
 * @param recoveredEpoch of the newest recovery that the server knows, or 0
 */
public record HistoryReport(HistoryEnd end, long highestEpoch, long recoveredEpoch) {}
