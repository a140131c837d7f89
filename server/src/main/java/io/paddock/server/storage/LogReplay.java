package io.paddock.server.storage;

import io.paddock.common.ErrorCode;
import io.paddock.server.storage.DecodedLog.Entry;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.Txn;
import io.paddock.server.zab.Proposal;
import java.io.IOException;
import java.util.List;

/** Carries the log out on the tree of a snapshot, a few records at a time, and keeps the newest ones. Owned by its {@link Recovery}. */
final class LogReplay {

    private final DigestCheck digestCheck;
    private final LogTail tail;
    private long replayed;
    private long foundDone;

    LogReplay(RecoveryOptions options, DigestCheck digestCheck) {
        this.tail = new LogTail(options.commitLogCount(), options.commitLogBytesMost());
        this.digestCheck = digestCheck;
    }

    /** Replays all that the reader has, and tells how far the newest file was found to be sound. */
    void run(Tree tree, TxnLogReader reader, TrailingWork onNewestFile) throws IOException {
        Lookahead lookahead = new Lookahead(tree);
        try (DecodedLog log = new DecodedLog(reader, tail)) {
            DecodedLog.Stretch stretch;
            do {
                stretch = log.next();
                for (Entry[] batch : stretch.batches()) {
                    applyBatch(tree, batch, lookahead);
                }
                onNewestFile.reached(stretch.offsetInNewest());
            } while (!stretch.last());
        }
    }

    long replayed() {
        return replayed;
    }

    /** Transactions whose effect the tree showed already. */
    long foundDone() {
        return foundDone;
    }

    /** The newest transactions, for learners. */
    List<Proposal> tail() {
        return tail.proposals();
    }

    private void applyBatch(Tree tree, Entry[] batch, Lookahead lookahead) {
        for (Entry entry : batch) {
            lookahead.add(entry.logged().txn().path());
        }
        lookahead.fetch();
        for (Entry entry : batch) {
            apply(tree, entry);
        }
    }

    private void apply(Tree tree, Entry entry) {
        LoggedTxn logged = entry.logged();
        Outcome outcome;
        try {
            outcome = Apply.replay(tree, logged);
        } catch (RuntimeException e) {
            throw DecodedLog.damage(entry.file(), entry.offset(), logged.zxid(), e);
        }
        replayed++;
        if (!(logged.txn() instanceof Txn.Failure) && wasDone(logged.txn(), outcome)) {
            foundDone++;
        }
        digestCheck.onReplayed(tree, logged.zxid(), logged.digest());
    }

    private static boolean wasDone(Txn txn, Outcome outcome) {
        if (txn instanceof Txn.Multi multi) {
            return !multi.failed() && outcome.parts().stream().anyMatch(part -> part.err() != 0);
        }
        return outcome.err() != ErrorCode.OK.code();
    }
}
