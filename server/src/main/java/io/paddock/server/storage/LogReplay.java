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
import io.paddock.server.zab.Proposal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the log out on the tree of a snapshot, a few records at a time, and keeps the newest ones. Owned by its {@link Recovery}. */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    private static final int BATCH_BYTES = 64 << 10;

    /** A transaction, and where it stands. */
    private record Entry(LoggedTxn logged, Path file, long offset) {}

    private final RecoveryOptions options;
    private final DigestCheck digestCheck;
    private final List<Entry> batch = new ArrayList<>();
    private final ArrayDeque<byte[]> tail = new ArrayDeque<>();
    private long tailBytes;
    private long replayed;
    private long foundDone;

    LogReplay(RecoveryOptions options, DigestCheck digestCheck) {
        this.options = options;
        this.digestCheck = digestCheck;
    }

    /** Replays all that the reader has, and tells how far the newest file was found to be sound. */
    void run(Tree tree, TxnLogReader reader, TrailingWork onNewestFile) throws IOException {
        Lookahead lookahead = new Lookahead(tree);
        boolean more = true;
        while (more) {
            more = readBatch(reader, lookahead);
            lookahead.fetch();
            applyBatch(tree);
            if (more && reader.file().equals(reader.newestFile())) {
                onNewestFile.reached(reader.offset());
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
        return tail.stream()
                .map(payload -> new Proposal(LoggedTxn.decode(payload), payload, null).toBeSent())
                .toList();
    }

    /** False if the log has ended. */
    private boolean readBatch(TxnLogReader reader, Lookahead lookahead) throws IOException {
        long bytes = 0;
        while (batch.size() < Lookahead.PATHS_MAX && bytes < BATCH_BYTES) {
            if (!reader.next()) {
                return false;
            }
            byte[] payload = reader.payload();
            LoggedTxn logged = decode(payload, reader);
            batch.add(new Entry(logged, reader.file(), reader.offset()));
            lookahead.add(logged.txn().path());
            keep(payload);
            bytes += payload.length;
        }
        return true;
    }

    private static LoggedTxn decode(byte[] payload, TxnLogReader reader) {
        try {
            return LoggedTxn.decode(payload);
        } catch (RuntimeException e) {
            throw damage(reader.file(), reader.offset(), reader.zxid(), e);
        }
    }

    private void keep(byte[] newest) {
        tail.addLast(newest);
        tailBytes += newest.length;
        while (tail.size() > options.commitLogCount()
                || (tail.size() > 1 && tailBytes > options.commitLogBytesMost())) {
            tailBytes -= tail.removeFirst().length;
        }
    }

    private void applyBatch(Tree tree) {
        for (int i = 0; i < batch.size(); i++) {
            apply(tree, batch.get(i));
        }
        batch.clear();
    }

    private void apply(Tree tree, Entry entry) {
        LoggedTxn logged = entry.logged;
        Outcome outcome;
        try {
            outcome = Apply.replay(tree, logged);
        } catch (RuntimeException e) {
            throw damage(entry.file, entry.offset, logged.zxid(), e);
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

    private static DamagedData damage(Path file, long offset, long zxid, RuntimeException cause) {
        if (cause instanceof MalformedRecord) {
            return Damage.inTransaction(file, offset, zxid, cause.getMessage());
        } else if (cause instanceof IllegalArgumentException || cause instanceof IllegalStateException) {
            return Damage.inTransaction(file, offset, zxid, "it cannot be applied: " + cause.getMessage());
        }
        LOG.error("Transaction {} in {} at byte {} cannot be applied", Zxid.toHex(zxid), file, offset, cause);
        return Damage.inTransaction(file, offset, zxid, "it cannot be applied: " + cause);
    }
}
