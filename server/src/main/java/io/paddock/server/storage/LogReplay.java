package io.paddock.server.storage;

import io.paddock.common.ErrorCode;
import io.paddock.common.Zxid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.PlainTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.zab.Proposal;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the log out on the tree of a snapshot, a few records at a time, and keeps the newest ones. Owned by its {@link Recovery}. */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    private final PlainTxn[] batch = new PlainTxn[Lookahead.PATHS_MAX];
    private final DigestCheck digestCheck;
    private final LogTail tail;
    private long replayed;
    private long foundDone;

    LogReplay(RecoveryOptions options, DigestCheck digestCheck) {
        this.tail = new LogTail(options.commitLogCount(), options.commitLogBytesMost());
        this.digestCheck = digestCheck;
        Arrays.setAll(batch, i -> new PlainTxn());
    }

    /** Replays all that the reader has, and tells how far the newest file was found to be sound. */
    void run(Tree tree, TxnLogReader reader, TrailingWork onNewestFile) throws IOException {
        Lookahead lookahead = new Lookahead(tree);
        try (LogStretches log = new LogStretches(reader, tail)) {
            LogStretch stretch;
            do {
                stretch = log.next();
                for (int first = 0; first < stretch.count(); first += batch.length) {
                    int count = Math.min(batch.length, stretch.count() - first);
                    readBatch(stretch, first, count, lookahead);
                    applyBatch(tree, stretch, first, count);
                }
                onNewestFile.reached(stretch.offsetInNewest());
            } while (!stretch.isLast());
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

    private void readBatch(LogStretch stretch, int first, int count, Lookahead lookahead) {
        for (int i = 0; i < count; i++) {
            batch[i].read(stretch.payloads(), stretch.start(first + i), stretch.start(first + i + 1));
            lookahead.add(batch[i].path());
        }
        lookahead.fetch();
    }

    private void applyBatch(Tree tree, LogStretch stretch, int first, int count) {
        for (int i = 0; i < count; i++) {
            int record = first + i;
            try {
                TxnDigest digest = batch[i].tryReplay(tree) ? batch[i].digest() : applyDecoded(tree, stretch, record);
                digestCheck.onReplayed(tree, stretch.zxid(record), digest);
            } catch (RuntimeException e) {
                throw stretch.damage(record, problem(stretch.zxid(record), e));
            }
        }
        replayed += count;
    }

    /** Answers its digest, or null. */
    private TxnDigest applyDecoded(Tree tree, LogStretch stretch, int record) {
        LoggedTxn logged = LoggedTxn.decode(stretch.payloads(), stretch.start(record), stretch.start(record + 1));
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
