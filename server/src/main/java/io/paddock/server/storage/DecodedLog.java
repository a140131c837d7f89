package io.paddock.server.storage;

import io.paddock.common.Zxid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.txn.LoggedTxn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions of a log, a stretch at a time. To read, check and decode them is half of a replay, so in a long log a thread {@code
 * paddock-replay} does that a few stretches ahead. A short log sees no thread.
 *
 * <p>Owned by who replays. Reader and tail are this object's until it is closed.
 */
final class DecodedLog implements AutoCloseable {

    static final int STRETCH_BYTES = 128 << 10;

    /** So many stretches are read by the caller. */
    static final int SHORT_STRETCHES = 32;

    private static final int STRETCHES_AHEAD = 4;

    private static final Logger LOG = LoggerFactory.getLogger(DecodedLog.class);

    /** A transaction, and where it stands. */
    record Entry(LoggedTxn logged, Path file, long offset) {}

    /**
     * Transactions that follow each other.
     *
     * @param batches none longer than a {@link Lookahead} takes
     * @param offsetInNewest how far the newest file is known to be sound by now; 0 if this stretch does not tell
     */
    record Stretch(List<Entry[]> batches, long offsetInNewest, boolean last) {}

    private final TxnLogReader reader;
    private final LogTail tail;
    private final ArrayDeque<CompletableFuture<Stretch>> ahead = new ArrayDeque<>();
    private int stretches;

    /** Null while the log may be a short one. */
    private ExecutorService thread;

    // Of the thread that reads.
    private long stretchBytes;
    private boolean ended;

    DecodedLog(TxnLogReader reader, LogTail tail) {
        this.reader = reader;
        this.tail = tail;
    }

    /** Not to be called behind the last one. Throws what the reader throws, and {@link DamagedData}, where it stands in the log. */
    Stretch next() throws IOException {
        if (thread == null) {
            if (stretches++ < SHORT_STRETCHES) {
                return readStretch();
            }
            thread = Executors.newSingleThreadExecutor(work -> new Thread(work, "paddock-replay"));
            ahead.add(CompletableFuture.supplyAsync(this::readAhead, thread));
        }
        while (ahead.size() <= STRETCHES_AHEAD) {
            ahead.add(ahead.getLast().thenApplyAsync(before -> readAhead(), thread)); // None behind one that failed.
        }
        return TrailingWork.outcome(ahead.remove());
    }

    /** Returns when nothing is read any more. */
    @Override
    public void close() {
        if (thread != null) {
            ahead.forEach(stretch -> stretch.exceptionally(failure -> null).join());
            thread.shutdown();
        }
    }

    private Stretch readAhead() {
        try {
            return readStretch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stretch readStretch() throws IOException {
        List<Entry[]> batches = new ArrayList<>();
        stretchBytes = 0;
        while (!ended && stretchBytes < STRETCH_BYTES) {
            batches.add(readBatch());
        }
        boolean inNewest = !ended && reader.file().equals(reader.newestFile());
        return new Stretch(batches, inNewest ? reader.offset() : 0, ended);
    }

    private Entry[] readBatch() throws IOException {
        Entry[] batch = new Entry[Lookahead.PATHS_MAX];
        int count = 0;
        while (count < batch.length && stretchBytes < STRETCH_BYTES) {
            if (!reader.next()) {
                ended = true;
                break;
            }
            batch[count++] = decode();
        }
        return count == batch.length ? batch : Arrays.copyOf(batch, count);
    }

    private Entry decode() {
        ByteBuffer payload = reader.borrowPayload();
        stretchBytes += payload.remaining();
        int from = payload.arrayOffset() + payload.position();
        tail.add(payload.array(), from, payload.remaining());
        try {
            return new Entry(
                    LoggedTxn.decode(payload.array(), from, from + payload.remaining()),
                    reader.file(),
                    reader.offset());
        } catch (RuntimeException e) {
            throw damage(reader.file(), reader.offset(), reader.zxid(), e);
        }
    }

    /** For a transaction that cannot be decoded, or not be applied. */
    static DamagedData damage(Path file, long offset, long zxid, RuntimeException cause) {
        if (cause instanceof MalformedRecord) {
            return Damage.inTransaction(file, offset, zxid, cause.getMessage());
        } else if (cause instanceof IllegalArgumentException || cause instanceof IllegalStateException) {
            return Damage.inTransaction(file, offset, zxid, "it cannot be applied: " + cause.getMessage());
        }
        LOG.error("Transaction {} in {} at byte {} cannot be applied", Zxid.toHex(zxid), file, offset, cause);
        return Damage.inTransaction(file, offset, zxid, "it cannot be applied: " + cause);
    }
}
