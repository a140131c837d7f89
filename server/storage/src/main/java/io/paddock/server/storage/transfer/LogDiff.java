package io.paddock.server.storage.transfer;

import io.paddock.server.zab.history.TxnFootprint;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/**
 * Sends a DIFF from the log on disk (decision 0011). A first pass checks the log and a second pass sends it, because
 * the server cannot fall back to a snapshot after the first packet.
 *
 * <p>Used by one thread.
 */
public final class LogDiff {

    /**
     * A snapshot is preferable to a DIFF that exceeds any of these limits.
     *
     * @param sentBytes the total size of the packets
     * @param heapBytes the learner's heap for the transactions, which it applies only after all have arrived
     * @param fileBytes the size of the file that is searched for the first transaction
     */
    public record Limits(long sentBytes, long heapBytes, long fileBytes) {
        private boolean allow(long sent, long heap) {
            return sent <= sentBytes && heap <= heapBytes;
        }
    }

    /** Receives the packets. May block. */
    public interface Sink {
        void send(QuorumPacket packet) throws IOException;
    }

    /** The combined header size of the PROPOSAL and COMMIT packets that are sent for each transaction. */
    private static final int PACKET_HEADERS_BYTES = 40;

    private final CatchUpLog.Reader reader;
    private final LoggedSpans logged;
    private final MissingTxnRange missing;

    private LogDiff(CatchUpLog.Reader reader, LoggedSpans logged, MissingTxnRange missing) {
        this.reader = reader;
        this.logged = logged;
        this.missing = missing;
    }

    /** See {@link CatchUpLog#tryFindDiff}. */
    static LogDiff tryFind(CatchUpLog.Reader reader, MissingTxnRange missing, Limits limits, BooleanSupplier inTime)
            throws IOException {
        long count = missing.count();
        long sentBytes = count * PACKET_HEADERS_BYTES;
        long heapBytes = count * TxnFootprint.KEPT_BYTES;
        for (Proposal newer : missing.newer()) {
            sentBytes += newer.bytes();
            heapBytes += TxnFootprint.decoded(ByteBuffer.wrap(newer.payload()));
        }
        if (!limits.allow(sentBytes, heapBytes)) {
            return null;
        }
        try (LoggedSpans logged = reader.open(missing)) {
            if (logged.firstFileBytes() > limits.fileBytes()) {
                return null;
            }
            while (limits.allow(sentBytes, heapBytes) && logged.next(inTime)) {
                sentBytes += logged.payloadBytes();
                heapBytes += TxnFootprint.decoded(logged.payloadInPlace());
            }
            return limits.allow(sentBytes, heapBytes) ? new LogDiff(reader, logged, missing) : null;
        }
    }

    /**
     * Sends the DIFF. Also throws if transactions have vanished from the log since the check. The learner has then received a valid prefix.
     */
    public void sendTo(Sink sink) throws IOException {
        sink.send(QuorumPacket.of(PacketType.DIFF, missing.end()));
        try (logged) {
            logged.rewind();
            while (logged.next(() -> true)) {
                reader.keepFrom(logged.zxid());
                send(logged.zxid(), logged.payload(), sink);
            }
        }
        for (Proposal newer : missing.newer()) {
            send(newer.zxid(), newer.payload(), sink);
        }
    }

    private static void send(long zxid, byte[] payload, Sink sink) throws IOException {
        sink.send(QuorumPacket.of(PacketType.PROPOSAL, zxid, payload));
        sink.send(QuorumPacket.of(PacketType.COMMIT, zxid));
    }
}
