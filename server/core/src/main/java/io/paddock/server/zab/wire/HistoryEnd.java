package io.paddock.server.zab.wire;

import io.paddock.common.Zxid;

/**
 * The end of the history that a server reports, ordered as in elections (specification, quorum protocol 5.5).
 *
 * @param epoch the server's current epoch, which is the last epoch in which it completed a synchronization
 * @param zxid the zxid of the server's newest transaction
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
