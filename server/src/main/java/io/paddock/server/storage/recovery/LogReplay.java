package io.paddock.server.storage.recovery;

import io.paddock.common.ErrorCode;
import io.paddock.common.Zxid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.io.TrailingWork;
import io.paddock.server.storage.log.LogDamage;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the transaction log to the tree of a snapshot and keeps the newest transactions. Owned by its {@link Recovery}. */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    /** Limits the heap that a batch of large transactions takes. */
    private static final int BATCH_BYTES_MAX = 256 << 10;

    /** A decoded transaction and its position, for error messages. */
    private record Entry(LoggedTxn logged, Path file, long offset) {}

    /** Transactions are applied in batches so that {@link Lookahead} can prefetch their znodes. */
    private final List<Entry> batch = new ArrayList<>();

    private final ArrayDeque<byte[]> tail = new ArrayDeque<>();
    private final RecoveryOptions options;
    private final DigestCheck digestCheck;
    private long tailBytes;
    private long replayed;
    private long foundDone;

    LogReplay(RecoveryOptions options, DigestCheck digestCheck) {
        this.options = options;
        this.digestCheck = digestCheck;
    }

    /** Replays the reader's transactions, and reports to {@code onNewestFile} how far the newest file is valid. */
    void run(Tree tree, TxnLogReader reader, TrailingWork onNewestFile) throws IOException {
        Lookahead lookahead = new Lookahead(tree);
        boolean more = true;
        while (more) {
            try {
                more = readBatch(reader);
            } finally {
                // Also after a read error: the operator must be told of the earliest corrupt transaction.
                lookahead.fetch(batch, entry -> entry.logged().txn().path());
                batch.forEach(entry -> apply(tree, entry));
                batch.clear();
            }
            if (more && reader.file().equals(reader.newestFile())) {
                onNewestFile.reached(reader.offset());
            }
        }
    }

    long replayed() {
        return replayed;
    }

    /** Returns the number of transactions whose effect the snapshot already contained. */
    long foundDone() {
        return foundDone;
    }

    /** Returns the newest encoded transactions, oldest first, for learners. */
    List<byte[]> tail() {
        return List.copyOf(tail);
    }

    /** Returns false at the end of the log. */
    private boolean readBatch(TxnLogReader reader) throws IOException {
        long bytes = 0;
        while (batch.size() < Lookahead.PATHS_MAX && bytes < BATCH_BYTES_MAX) {
            if (!reader.next()) {
                return false;
            }
            byte[] payload = reader.payload();
            try {
                batch.add(new Entry(LoggedTxn.decode(payload), reader.file(), reader.offset()));
            } catch (RuntimeException e) {
                throw LogDamage.inTransaction(reader.file(), reader.offset(), reader.zxid(), problem(reader.zxid(), e));
            }
            addToTail(payload);
            bytes += payload.length;
        }
        return true;
    }

    private void addToTail(byte[] payload) {
        tail.add(payload);
        tailBytes += payload.length;
        while (tail.size() > options.commitLogCount()
                || (tail.size() > 1 && tailBytes > options.commitLogBytesMost())) {
            tailBytes -= tail.remove().length;
        }
    }

    private void apply(Tree tree, Entry entry) {
        LoggedTxn logged = entry.logged();
        try {
            Outcome outcome = Apply.replay(tree, logged);
            if (!(logged.txn() instanceof Txn.Failure) && wasDone(logged.txn(), outcome)) {
                foundDone++;
            }
            digestCheck.onReplayed(tree, logged.zxid(), logged.digest());
        } catch (RuntimeException e) {
            throw LogDamage.inTransaction(entry.file(), entry.offset(), logged.zxid(), problem(logged.zxid(), e));
        }
        replayed++;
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
