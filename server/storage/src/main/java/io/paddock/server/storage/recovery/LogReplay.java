package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.io.BackgroundFileWork;
import io.paddock.server.storage.log.LogCorruptionErrors;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteResults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the transaction log to a tree that was loaded from a snapshot. Keeps the newest transactions in memory, so that they can be sent
 * to learners. Owned by its {@link Recovery}.
 */
final class LogReplay {

    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    private final ArrayDeque<byte[]> tail = new ArrayDeque<>();
    private final RecoveryOptions options;
    private final DigestCheck digestCheck;
    private final WriteResults results;
    private long tailBytes;
    private long replayed;
    private long replayedBytes;
    private long foundDone;

    LogReplay(RecoveryOptions options, DigestCheck digestCheck) {
        this.options = options;
        this.digestCheck = digestCheck;
        this.results = new WriteResults(options.writeResultBytes(), 0);
    }

    /**
     * Replays the reader's transactions, and reports to {@code onNewestFile} the offset up to which the newest log file has been read
     * successfully.
     */
    void run(Tree tree, TxnLogReader reader, BackgroundFileWork onNewestFile) throws IOException {
        Path newest = reader.newestFile();
        results.restart(tree.lastZxid());
        while (reader.next()) {
            byte[] payload = reader.payload();
            apply(tree, payload, reader);
            addToTail(payload);
            if (reader.file().equals(newest)) {
                onNewestFile.reached(reader.offset());
            }
        }
    }

    long replayed() {
        return replayed;
    }

    long replayedBytes() {
        return replayedBytes;
    }

    /** Returns the number of transactions whose effect the snapshot already contained. */
    long foundDone() {
        return foundDone;
    }

    /** Returns the results of the replayed writes, for clients that ask for the outcome of a write after reconnecting. */
    WriteResults results() {
        return results;
    }

    /** Returns the newest encoded transactions, oldest first, for learners. */
    List<byte[]> tail() {
        return List.copyOf(tail);
    }

    private void addToTail(byte[] payload) {
        tail.add(payload);
        tailBytes += payload.length;
        while (tail.size() > options.commitLogCount()
                || (tail.size() > 1 && tailBytes > options.commitLogBytesMost())) {
            tailBytes -= tail.remove().length;
        }
    }

    private void apply(Tree tree, byte[] payload, TxnLogReader reader) {
        try {
            LoggedTxn logged = LoggedTxn.decode(payload);
            Outcome outcome = TrackedXid.isTracked(logged.header().cxid())
                    ? Apply.replayWithStats(tree, logged)
                    : Apply.replay(tree, logged);
            if (!Apply.fitted(logged.txn(), outcome)) {
                foundDone++;
            }
            results.onApplied(logged, outcome);
            digestCheck.onReplayed(tree, logged.zxid(), logged.digest());
        } catch (RuntimeException e) {
            throw LogCorruptionErrors.inTransaction(
                    reader.file(), reader.offset(), reader.zxid(), problem(reader.zxid(), e));
        }
        replayed++;
        replayedBytes += payload.length + LogFormat.FRAME_BYTES;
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
}
