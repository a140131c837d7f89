package io.paddock.server.replica.requests;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * Encodes what a learner passes on to its leader, and knows who waits for the answers to syncs and revalidations. It belongs to one link and ends
 * with it: an answer of another link never matches (hazard H35).
 *
 * <p>Owned by the replica thread.
 */
final class RequestForwarder {

    /** An observer behind this follower waits for the answer. */
    record OfObserver(long link, long sessionId) implements WriteRequest.Origin {}

    /** Enough for a usual request of the greatest length. What is written there again and again stays in the processor's cache. */
    private static final int SCRATCH_BYTES_KEPT = 2 << 20;

    private final long link;
    private final WireOutput scratch = new WireOutput();
    private final ArrayDeque<WriteRequest.Origin> resumes = new ArrayDeque<>();
    private final ArrayDeque<WriteRequest.Origin> syncs = new ArrayDeque<>();

    RequestForwarder(long link) {
        this.link = link;
    }

    long link() {
        return link;
    }

    QuorumPacket open(long sessionId, int timeoutMs, boolean mayGoFirst) {
        byte[] timeout = new WireOutput(4).int32(timeoutMs).toByteArray();
        ForwardedRequest forwarded = new ForwardedRequest(sessionId, 0, OpCode.CREATE_SESSION.code(), timeout);
        long zxid = mayGoFirst ? ForwardedRequest.MAY_GO_FIRST : -1;
        return new QuorumPacket(PacketType.REQUEST.code(), zxid, forwarded.toBytes(), null);
    }

    /** @param zxid of the packet: the fencing token of a write */
    QuorumPacket packet(WriteRequest request, long zxid) {
        scratch.clear();
        int expectedBytes = expectedBytes(request);
        boolean huge = expectedBytes > SCRATCH_BYTES_KEPT;
        WireOutput out = huge ? new WireOutput(expectedBytes) : scratch;
        ForwardedRequest.writeHeader(out, request.sessionId(), request.cxid(), opCode(request));
        if (request.body() != null) {
            request.body().write(out);
        }
        // A copy of a huge request would need a second block of contiguous heap.
        byte[] data = huge && out.size() == out.array().length ? out.array() : out.toByteArray();
        if (scratch.array().length > SCRATCH_BYTES_KEPT) {
            scratch.release();
        }
        return new QuorumPacket(PacketType.REQUEST.code(), zxid, data, request.identities());
    }

    /** The length of the packet's data if the body is encoded as the client sent it; 0 if that is unknown. */
    private static int expectedBytes(WriteRequest request) {
        return request.body() != null && request.origin() instanceof ClientWrite write
                ? ForwardedRequest.HEADER_BYTES + write.frameBytes() - RequestHeader.BYTES
                : 0;
    }

    /** A malformed write goes as an empty multi. Only for that type does every ZooKeeper leader make an error transaction with a new zxid. */
    private static int opCode(WriteRequest request) {
        if (request.body() == null && request.type() != OpCode.CLOSE_SESSION) {
            return OpCode.MULTI.code();
        }
        boolean keeperMulti = request.type() == OpCode.MULTI && request.usesKeeperExtension();
        return keeperMulti ? ForwardedRequest.KEEPER_MULTI : request.type().code();
    }

    QuorumPacket resume(Resumption resumption, boolean usesMarkers, boolean leaderTakesProbes) {
        resumes.add(resumption);
        byte[] question = new Revalidation.Question(resumption.sessionId(), resumption.timeoutMs()).toBytes();
        long accepts = leaderTakesProbes ? Revalidation.ACCEPTS_ANY_ORDER : Revalidation.ACCEPTS_EARLY_ANSWER;
        return QuorumPacket.of(PacketType.REVALIDATE, usesMarkers ? accepts : -1, question);
    }

    QuorumPacket sync(WriteRequest request, boolean ofSessionOnly) {
        syncs.add(request.origin());
        return packet(request, ofSessionOnly ? ForwardedRequest.SESSION_SYNC : -1);
    }

    /** The leader answers in the order of the questions, whoever has asked. */
    void relayedSync(OfObserver asker) {
        syncs.add(asker);
    }

    void relayedRevalidation(OfObserver asker) {
        resumes.add(asker);
    }

    /** Removes and returns the session's oldest question: a {@link Resumption} or an {@link OfObserver}. Returns null if there is none. */
    WriteRequest.Origin revalidated(Revalidation.Answer answer) {
        for (Iterator<WriteRequest.Origin> oldestFirst = resumes.iterator(); oldestFirst.hasNext(); ) {
            WriteRequest.Origin asker = oldestFirst.next();
            long sessionId = asker instanceof Resumption own ? own.sessionId() : ((OfObserver) asker).sessionId();
            if (sessionId == answer.sessionId()) {
                oldestFirst.remove();
                return asker;
            }
        }
        return null;
    }

    /** Who asked first; null if nobody did. */
    WriteRequest.Origin synced() {
        return syncs.poll();
    }

    int waitingSyncs() {
        return syncs.size();
    }

    int resumptions() {
        return resumes.size();
    }
}
