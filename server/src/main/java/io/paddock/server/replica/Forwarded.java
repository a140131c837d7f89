package io.paddock.server.replica;

import io.paddock.common.OpCode;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.ForwardedRequest;
import io.paddock.server.zab.PacketType;
import io.paddock.server.zab.QuorumPacket;
import io.paddock.server.zab.Revalidation;
import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * What a learner has passed on to its leader and waits for. It belongs to one link and ends with it: an answer of another
 * link never matches (hazard H35).
 *
 * <p>Owned by the replica thread.
 */
final class Forwarded {

    /** An observer behind this follower waits for the answer. */
    record OfObserver(long link, long sessionId) implements WriteRequest.Origin {}

    /** Enough for a usual request of the greatest length. What is written there again and again stays in the processor's cache. */
    private static final int SCRATCH_BYTES_KEPT = 2 << 20;

    private final long link;
    private final WireOutput scratch = new WireOutput();
    private final ArrayDeque<Waiting> writes = new ArrayDeque<>();
    private final ArrayDeque<WriteRequest.Origin> resumes = new ArrayDeque<>();
    private final ArrayDeque<WriteRequest.Origin> syncs = new ArrayDeque<>();

    Forwarded(long link) {
        this.link = link;
    }

    long link() {
        return link;
    }

    QuorumPacket open(WriteRequest request, int timeoutMs, ClientConnection connection) {
        writes.add(new Waiting(request, connection));
        byte[] timeout = new WireOutput(4).int32(timeoutMs).toByteArray();
        ForwardedRequest forwarded =
                new ForwardedRequest(request.sessionId(), 0, OpCode.CREATE_SESSION.code(), timeout);
        return new QuorumPacket(PacketType.REQUEST.code(), -1, forwarded.toBytes(), null);
    }

    QuorumPacket write(WriteRequest request) {
        writes.add(new Waiting(request, null));
        return packet(request, -1);
    }

    private QuorumPacket packet(WriteRequest request, long zxid) {
        scratch.clear();
        ForwardedRequest.writeHeader(
                scratch, request.sessionId(), request.cxid(), request.type().code());
        if (request.body() != null) {
            request.body().write(scratch);
        }
        byte[] data = scratch.toByteArray();
        if (scratch.array().length > SCRATCH_BYTES_KEPT) {
            scratch.release();
        }
        return new QuorumPacket(PacketType.REQUEST.code(), zxid, data, request.identities());
    }

    QuorumPacket resume(Resumption resumption) {
        resumes.add(resumption);
        byte[] question = new Revalidation.Question(resumption.sessionId(), resumption.timeoutMs()).toBytes();
        return QuorumPacket.of(PacketType.REVALIDATE, -1, question);
    }

    QuorumPacket sync(WriteRequest request, boolean toOurs) {
        syncs.add(request.origin());
        return packet(request, toOurs ? ForwardedRequest.SESSION_SYNC : -1);
    }

    /** The leader answers in the order of the questions, whoever has asked. */
    void relayedSync(OfObserver asker) {
        syncs.add(asker);
    }

    void relayedRevalidation(OfObserver asker) {
        resumes.add(asker);
    }

    /** The observer that this answer is for; null if it is for none. */
    OfObserver observerOf(Revalidation.Answer answer) {
        if (resumes.peek() instanceof OfObserver oldest && oldest.sessionId() == answer.sessionId()) {
            resumes.remove();
            return oldest;
        }
        return null;
    }

    /** Who waits for this write, which will get no transaction; null if nobody does. */
    WriteRequest.Origin givenBack(ForwardedRequest write) {
        for (Iterator<Waiting> all = writes.iterator(); all.hasNext(); ) {
            WriteRequest request = all.next().request();
            if (request.sessionId() == write.sessionId() && request.cxid() == write.cxid()) {
                all.remove();
                return request.origin();
            }
        }
        return null;
    }

    /** Who waits for this committed transaction: somebody, if it was asked for here. */
    Waiting match(TxnHeader header) {
        Waiting oldest = writes.peek();
        boolean ours = oldest != null
                && oldest.request().sessionId() == header.sessionId()
                && oldest.request().cxid() == header.cxid()
                && (header.type() == oldest.request().type() || header.type() == OpCode.ERROR);
        return ours ? writes.remove() : Waiting.NOBODY;
    }

    /** For a client that must not go on with its session. Null if it may, or if nobody asked. */
    SessionOpened refusal(Revalidation.Answer answer) {
        if (!(resumes.peek() instanceof Resumption oldest) || oldest.sessionId() != answer.sessionId()) {
            return null;
        }
        resumes.remove();
        return answer.valid() ? null : oldest.refuse();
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
