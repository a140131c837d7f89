package io.paddock.server.storage;

import io.paddock.common.ErrorCode;
import io.paddock.common.Zxid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.zab.Proposal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the log out on the tree of a snapshot, a few records at a time, and keeps the newest ones. Owned by its {@link Recovery}. */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    private final LoggedTxn[] batch = new LoggedTxn[Lookahead.PATHS_MAX];

    /** Those of the batch in their stretch, and the one behind them. */
    private final int[] records = new int[batch.length + 1];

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
        Path newest = reader.newestFile();
        try (LogStretches log = new LogStretches(reader)) {
            LogStretch stretch = log.next(new LogStretch());
            while (stretch != null) {
                replay(tree, stretch, lookahead);
                if (stretch.file().equals(newest)) {
                    onNewestFile.reached(stretch.endOffset());
                }
                stretch = log.next(tail.exchange(stretch));
            }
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

    private void replay(Tree tree, LogStretch stretch, Lookahead lookahead) {
        records[0] = stretch.first();
        for (int done = 0; done < stretch.count(); done += batch.length) {
            int count = Math.min(batch.length, stretch.count() - done);
            readBatch(stretch, stretch.firstZxid() + done, count, lookahead);
            applyBatch(tree, stretch, stretch.firstZxid() + done, count);
            records[0] = records[count];
        }
        replayed += stretch.count();
    }

    private void readBatch(LogStretch stretch, long firstZxid, int count, Lookahead lookahead) {
        for (int i = 0; i < count; i++) {
            try {
                batch[i] = LoggedTxn.decode(stretch.frames(), records[i], stretch.end(records[i]));
            } catch (RuntimeException e) {
                throw stretch.damage(records[i], firstZxid + i, problem(firstZxid + i, e));
            }
            lookahead.add(batch[i].txn().path());
            records[i + 1] = stretch.next(records[i]);
        }
        lookahead.fetch();
    }

    private void applyBatch(Tree tree, LogStretch stretch, long firstZxid, int count) {
        for (int i = 0; i < count; i++) {
            long zxid = firstZxid + i;
            try {
                TxnDigest digest = apply(tree, batch[i]);
                digestCheck.onReplayed(tree, zxid, digest);
            } catch (RuntimeException e) {
                throw stretch.damage(records[i], zxid, problem(zxid, e));
            }
        }
    }

    /** Answers its digest, or null. */
    private TxnDigest apply(Tree tree, LoggedTxn logged) {
        Outcome outcome = Apply.replay(tree, logged);
        if (!(logged.txn() instanceof Txn.Failure) && wasDone(logged.txn(), outcome)) {
            foundDone++;
        }
        return logged.digest();
    }

    private static String problem(long zxid, RuntimeException cause) {
        if (cause instanceof MalformedRecord) {
            return cause.getMessage();
        } else if (cause instanceof IllegalArgumentException || cause instanceof IllegalStateException) {
            return "it cannot be applied: " + cause.getMessage();
        }
        LOG.error("Transaction {} cannot be applied", Zxid.toHex(zxid), cause);
        return "it cannot be applied: " + cause;
    }

    private static boolean wasDone(Txn txn, Outcome outcome) {
        if (txn instanceof Txn.Multi multi) {
            return !multi.failed() && outcome.parts().stream().anyMatch(part -> part.err() != 0);
        }
        return outcome.err() != ErrorCode.OK.code();
    }
}
