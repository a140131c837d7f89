package io.paddock.server.storage.transfer;

import io.paddock.server.zab.history.TxnFootprint;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Sends the oldest of a learner's missing transactions from the log on disk (decision 0037). It is used if all of them would not fit into
 * the learner's heap as one DIFF, so that they must be sent in several parts. Only one record is in memory at a time.
 *
 * <p>Used by one thread.
 */
public final class LogPart {

    private final CatchUpLog.Reader reader;
    private final LoggedSpans logged;
    private final long count;

    private LogPart(CatchUpLog.Reader reader, LoggedSpans logged, long count) {
        this.reader = reader;
        this.logged = logged;
        this.count = count;
    }

    /** See {@link CatchUpLog#tryFindPart}. */
    static LogPart tryFind(
            CatchUpLog.Reader reader, MissingTxnRange missing, LogDiff.Limits limits, BooleanSupplier inTime)
            throws IOException {
        try (LoggedSpans logged = reader.open(missing)) {
            if (logged.firstFileBytes() > limits.fileBytes()) {
                return null;
            }
            long heapBytes = 0;
            for (long count = 0; logged.next(inTime); count++) {
                if (count == 0 && logged.bytesFromFirst() > limits.sentBytes()) {
                    return null;
                }
                heapBytes += TxnFootprint.KEPT_BYTES + TxnFootprint.decoded(logged.payloadInPlace());
                if (count > 0 && heapBytes > limits.heapBytes()) {
                    return new LogPart(reader, logged, count);
                }
            }
            return null;
        }
    }

    /** Returns the number of transactions. */
    public long count() {
        return count;
    }

    /** Whether this is the first part for its connection. Call before {@link #sendTo}. */
    public boolean isFirst() {
        return !reader.hasSent();
    }

    /**
     * Sends the part. Also throws if transactions have vanished from the log since the check. The learner has then received a valid prefix.
     *
     * @param established whether a quorum has confirmed these transactions
     */
    public void sendTo(LogDiff.Sink sink, boolean established) throws IOException {
        sink.send(QuorumPacket.of(PacketType.LOG_PART, established ? 1 : 0));
        try (logged) {
            logged.rewind();
            for (long sent = 0; sent < count && logged.next(() -> true); sent++) {
                reader.keepFrom(logged.zxid());
                sink.send(QuorumPacket.of(PacketType.PROPOSAL, logged.zxid(), logged.payload()));
            }
            reader.onSent(logged.position());
        }
    }
}
