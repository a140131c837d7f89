package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.replica.PeerWorld;
import io.paddock.server.runtime.threads.FailureHandler;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.transfer.HistoryKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that this server's data belongs to another ensemble, or differs from the data of the other servers in its ensemble. Stops the
 * server if it must not continue with that data.
 *
 * <p>Owned by the replica thread.
 */
final class WrongData {

    private static final Logger LOG = LoggerFactory.getLogger(WrongData.class);

    private final HistoryKeeper history;
    private final Counters counters;
    private final FailureHandler onFailure;

    WrongData(HistoryKeeper history, Counters counters, FailureHandler onFailure) {
        this.history = history;
        this.counters = counters;
        this.onFailure = onFailure;
    }

    /** See {@link PeerWorld#foreignHistory}. */
    void foreignHistory(Ensemble members, long leader, long epoch, long ownEpoch) {
        String finding = "this server's data is from epoch " + ownEpoch
                + ", but the other servers have long followed server " + leader + " in epoch " + epoch
                + ": the data belongs to another ensemble, or the other servers were restored to older data";
        String next = ".\n  This server exits, because the others would lose their data if it won an election. ";
        onFailure.failed(
                "paddock-replica", new StorageFailure(finding + next + history.disown(members, leader, finding), null));
        throw new IllegalStateException("this server does not belong to the ensemble");
    }

    /**
     * See {@link PeerWorld#diverged}.
     *
     * @param leads true if this server is the leader
     */
    void diverged(long zxid, long expectedDigest, long digest, boolean paddockLeader, boolean leads) {
        String finding = "after transaction " + Zxid.toHex(zxid) + " the tree of this server has the digest "
                + Long.toUnsignedString(digest) + ", but the leader that proposed it computed "
                + Long.toUnsignedString(expectedDigest);
        // A mismatch is the only sign that a leader with the same zxids lacks a standalone server's writes.
        if (!paddockLeader && !history.guardsStandaloneWrites()) {
            counters.increment(Metric.DIGEST_MISMATCHES_COUNT);
            LOG.error(
                    "Digests differ: {}. The leader may be a ZooKeeper server, whose digest can be wrong, so this server keeps running. If no other server logs this mismatch, stop this server and start it with an empty data directory.",
                    finding);
            return;
        }
        // On the leader, a mismatch means that it predicted the digest wrongly. The leader's data is as good as the
        // data of the other servers, so it is not marked as untrusted.
        String next =
                leads ? "This server is the leader: restart it, and report this bug." : history.distrust(zxid, finding);
        onFailure.failed(
                "paddock-replica",
                new StorageFailure(
                        finding + ".\n  This server exits, because its data differs from the ensemble's. " + next,
                        null));
        throw new IllegalStateException("this server's tree has left the history");
    }
}
