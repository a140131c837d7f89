package io.paddock.server.replica;

import io.paddock.common.Zxid;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.EpochsOfOurs;
import java.util.List;

/**
 * Compares the digest of the tree with what the leader that made a transaction has foretold, and keeps some to compare with other
 * servers.
 *
 * <p>Leaders of other makes send trees that show parts of later transactions already: behind such a one the digests fit only when
 * these have been applied (specification, quorum protocol 9.4; hazard H48). So does a snapshot of theirs that is ahead of the log.
 *
 * <p>Owned by the replica thread.
 */
final class DigestCheck {

    /** As {@link PeerWorld#diverged}. */
    @FunctionalInterface
    interface Divergence {
        void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs);
    }

    private final DigestHistory history = new DigestHistory();
    private final EpochsOfOurs epochsOfOurs = new EpochsOfOurs();
    private final Divergence world;
    /** Whether the tree is exactly that of its zxid, as far as is known. */
    private boolean comparable = true;

    /** Behind this transaction it has to be, whether a digest has fitted or not. */
    private long mixedUpToZxid = Long.MAX_VALUE;

    /** The difference that was told last is one from a leader of another make, which has ended nothing. */
    private boolean borne;

    private long matched;
    private long differed;
    private long differedEarly;
    private long comparedEpoch;
    private DigestCounts.Result latest = DigestCounts.Result.NONE;

    DigestCheck(Divergence world) {
        this.world = world;
    }

    void became(EnsembleRole role) {
        epochsOfOurs.became(role);
    }

    /** The tree is one that a leader has sent. */
    void onReceived() {
        onMixture(Long.MAX_VALUE);
    }

    /** Another tree is in use. One that recovery has made knows whether it is ahead of its log. */
    void onRestored(Tree tree) {
        latest = DigestCounts.Result.NONE;
        if (tree.mixedUpToZxid() > 0) {
            onMixture(tree.mixedUpToZxid());
        }
    }

    private void onMixture(long upToZxid) {
        borne = false;
        comparable = false;
        mixedUpToZxid = upToZxid;
    }

    void onApplied(LoggedTxn txn, long treeDigest) {
        history.onApplied(txn.zxid(), treeDigest);
        TxnDigest foretold = txn.digest();
        if (foretold == null || foretold.version() != TxnDigest.VERSION) {
            // An error transaction has no digest. A new leader may send none at all, so its epoch needs a match of its
            // own.
            if (latest == DigestCounts.Result.MATCHED && Zxid.epoch(txn.zxid()) != comparedEpoch) {
                latest = DigestCounts.Result.NONE;
            }
            return;
        }
        comparedEpoch = Zxid.epoch(txn.zxid());
        if (txn.zxid() > mixedUpToZxid) {
            mixedUpToZxid = Long.MAX_VALUE;
            comparable = true;
        }
        count(foretold.treeDigest() == treeDigest);
        if (foretold.treeDigest() == treeDigest) {
            comparable = mixedUpToZxid == Long.MAX_VALUE;
            borne = false;
            return;
        }
        boolean ofOurs = epochsOfOurs.made(txn.zxid());
        if (comparable || borne && ofOurs) {
            comparable = false; // Told once, if that is not the end; and again when a leader of ours says so too.
            borne = !ofOurs;
            world.diverged(txn.zxid(), foretold.treeDigest(), treeDigest, ofOurs);
        }
    }

    private void count(boolean matches) {
        latest = matches ? DigestCounts.Result.MATCHED : DigestCounts.Result.DIFFERED;
        if (matches) {
            matched++;
        } else if (comparable || borne) {
            differed++;
        } else {
            differedEarly++;
        }
    }

    DigestCounts counts() {
        return new DigestCounts(matched, differed, differedEarly, latest);
    }

    List<DigestHistory.Mark> marks() {
        return history.marks();
    }
}
