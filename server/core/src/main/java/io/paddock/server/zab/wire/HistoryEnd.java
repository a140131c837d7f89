package io.paddock.server.zab.wire;

import io.paddock.common.Zxid;

/**
 * What a peer says it has, in the order of elections (specification, quorum protocol 5.5).
 *
 * @param epoch the newest one whose initial history it has
 * @param zxid of its newest transaction
 */
public record HistoryEnd(long epoch, long zxid) {

    public boolean isAheadOf(HistoryEnd other) {
        return epoch > other.epoch || (epoch == other.epoch && zxid > other.zxid);
    }

    @Override
    public String toString() {
        return "epoch " + epoch + " and " + Zxid.toHex(zxid);
    }
}
