package io.paddock.server.session.pipeline;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.policy.Grants;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.NodeReads;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Output;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestPath;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.session.notify.WatchRequests;
import io.paddock.server.tree.Slice;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeView;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteResults;
import java.util.List;

/**
 * Writes the response to the oldest request of a connection, and records it in the statistics.
 *
 * <p>The comments below use these terms:
 *
 * <ul>
 *   <li>A <em>long</em> read would hold the tree lock for too long, so it is served from an image: a frozen view of the tree.
 *   <li>A <em>huge</em> response is larger than the loop's reusable buffers.
 *   <li>A <em>deferred</em> read ({@link DeferredRead}) may be overtaken by a later write of the same connection.
 *   <li>A one-time watch is <em>parked</em> if its client restored it without permission from the access policy; see {@code ParkedWatches}.
 * </ul>
 *
 * <p>Owned by the event loop.
 */
public final class Responder {

    /** The outcome of an attempt to serve a read. */
    enum Result {
        RESPONDED,
        /** The read would hold the tree lock for too long, and must be {@linkplain #capture captured}. */
        LONG,
        /** The read must wait for memory, because other event loops are building huge responses. */
        NO_MEMORY,
        /** There is no memory for the watches of a setWatches, so the connection must be closed. */
        WATCHES_REFUSED
    }

    private final TreeView tree;
    private final NodeReads nodes;
    private final WatchRequests watches;
    private final PolicyCheck policy;
    private final AnswerAudit audit;
    private final WriteReports writeReports;
    private final Authenticator authenticator;
    private final Outbox outbox;
    private final WorkBudget work;
    private final ShardClock clock;
    private final ShardMeter meter;
    private final LimitListener listener;
    private final FrameLimitWatch frameLimit;
    private final ResponseLimits limits;

    public Responder(
            Tree tree,
            NodeReads nodes,
            WatchRequests watches,
            PolicyCheck policy,
            AnswerAudit audit,
            Outbox outbox,
            WorkBudget work,
            ShardServices services,
            ResponseLimits limits,
            WriteResults results) {
        this.writeReports = new WriteReports(tree, results, audit);
        this.tree = tree;
        this.nodes = nodes;
        this.watches = watches;
        this.policy = policy;
        this.audit = audit;
        this.outbox = outbox;
        this.work = work;
        this.authenticator = services.authenticator();
        this.clock = services.clock();
        this.meter = services.meter();
        this.listener = services.listener();
        this.frameLimit = new FrameLimitWatch(limits.frameBytesMax(), listener);
        this.limits = limits;
    }

    private Responder(Responder live, TreeView.Image image) {
        this.tree = image;
        this.nodes = live.nodes.on(image);
        this.writeReports = live.writeReports;
        this.watches = live.watches;
        this.policy = live.policy;
        this.audit = live.audit;
        this.outbox = live.outbox;
        this.work = live.work;
        this.authenticator = live.authenticator;
        this.clock = live.clock;
        this.meter = live.meter;
        this.listener = live.listener;
        this.frameLimit = live.frameLimit;
        this.limits = live.limits;
    }

    /** Returns true if the response, with its events, may be more than a socket accepts at once. Requires the tree lock. */
    boolean mayBeLarge(Request request) {
        return request.decision() == null
                && (request.body() instanceof SetWatches set
                        ? watches.hasMissedMany(request.connection(), set)
                        : nodes.mayBeLarge(request.body()) || writeReports.mayBeLarge(request));
    }

    /** Responds to a write whose result has arrived from the replica. */
    void write(Request write) {
        watches.releaseEvents(write.connection());
        Answer answer = write.answer();
        WireOutput out = outbox.of(write.connection()).buffer();
        int start = out.size();
        Replies.toWrite(
                out, write.connection(), write.xid(), write.type(), write.body(), answer.zxid(), answer.outcome());
        audit.onWritten(write, answer.outcome());
        if (answer.outcome().err() == 0) {
            frameLimit.onWritten(write);
        }
        countFirstError(write, answer.outcome());
        onResponded(write, out.size() - start - Integer.BYTES, answer.zxid());
        if (answer.outcome().err() == ErrorCode.UNIMPLEMENTED.code()
                && write.body() != null
                && write.body().usesKeeperExtension()) {
            outbox.closeAfterFlush(
                    write.connection()); // The leader has changed, so the client must ask for the features again.
        }
    }

    /** In a failed multi, one part has the error and the parts before it have 0. */
    private void countFirstError(Request write, Outcome outcome) {
        int err = outcome.err();
        ClientRequest operation = write.body();
        List<Outcome> parts = outcome.parts();
        for (int i = 0; err == 0 && parts != null && i < parts.size(); i++) {
            err = parts.get(i).err();
            if (err != 0
                    && write.body() instanceof Multi multi
                    && i < multi.ops().size()) {
                operation = multi.ops().get(i);
            }
        }
        countError(write, operation, err);
    }

    private void countError(Request request, ClientRequest operation, int err) {
        if (err != 0) {
            meter.failed(err);
            if (err == ErrorCode.NO_AUTH.code()) {
                meter.denied(request, operation);
            }
        }
    }

    /** Returns true if the connection has parked watches to resume. Does not need the tree lock. */
    boolean mayResumeWatches(Request request) {
        return watches.mayResumeParked(request);
    }

    /**
     * Resumes parked watches before a write, because a client that only writes sends no read or ping that would resume them. Requires the
     * tree lock.
     */
    void resumeWatches(Request write) {
        watches.resumeParked(write, outbox.of(write.connection()).buffer());
    }

    /** Responds to a read, or to a request whose result is already decided. Requires the tree lock. */
    Result read(Request read, FlowControl flow) {
        Output output = outbox.of(read.connection());
        if (read.decision() == null) {
            watches.resumeParked(read, output.buffer());
        }
        if (read.decision() == null
                && read.body() instanceof SetWatches set
                && !watches.allowsRestore(read.connection(), set)) {
            refuseRestore(read, set, output.buffer());
            return Result.WATCHES_REFUSED;
        }
        // A deferred read never uses an image, because it must be marked as served under the tree lock. It was short
        // when it was deferred.
        boolean mayCapture = NodeReads.fitsImage(read.body()) && read.decision() == null && read.deferred() == null;
        if (mayCapture && nodes.visitsMoreThan(limits.lockedVisitsMax(), read.body())) {
            return Result.LONG;
        }
        return read(read, output, flow, mayCapture);
    }

    /**
     * Freezes the tree for a {@linkplain Result#LONG long} read, and uses up the work budget, so that the loop releases the lock next.
     * Requires the tree lock.
     */
    TreeView.Image capture(Request read) {
        work.addSteps(WorkBudget.HOLD_STEPS);
        return nodes.capture(read.body());
    }

    /** Responds to a long read from its image. Does not need the tree lock. */
    Result read(Request read, TreeView.Image image, FlowControl flow) {
        return new Responder(this, image).read(read, outbox.of(read.connection()), flow, false);
    }

    private Result read(Request read, Output output, FlowControl flow, boolean mayCapture) {
        long before = output.length();
        Result result = Result.RESPONDED;
        if (!respond(read, output, null, flow.memory().loopBufferBytes())) {
            result = mayCapture ? Result.LONG : readHuge(read, output, flow);
        }
        work.addRequest(output.length() - before);
        return result;
    }

    /**
     * Serves a huge response, which needs memory that all event loops share. The buffer is allocated at its full size, because growing it
     * by doubling would need three times the size of the response.
     */
    private Result readHuge(Request read, Output output, FlowControl flow) {
        long expectedBytes = nodes.expectedBytes(read.body());
        int bytesMax = limits.responseBytesMax().applyAsInt(tree.heapBytes());
        long bytes = read.body() instanceof MultiRead
                ? Math.min(
                        Math.min(expectedBytes, bytesMax), (long) limits.multiReadBytesMax() + limits.frameBytesMax())
                : expectedBytes;
        if (bytes <= bytesMax) {
            if (!flow.tryReserveResponse(bytes)) {
                return Result.NO_MEMORY;
            }
            output.buffer().reserve((int) Math.max(0, bytes - nodes.capturedBytes(read.body())));
            if (respond(read, output, null, bytesMax)) {
                return Result.RESPONDED;
            }
        }
        listener.replyRefused((int) Math.min(Integer.MAX_VALUE, expectedBytes));
        read.decide(tooLarge(read.body()), Request.ZXID_OF_TREE, false);
        respond(read, output, null, 0);
        return Result.RESPONDED;
    }

    /**
     * Returns the error for a response that is too large. Paddock's TreeCache splits its multiRead
     * after MarshallingError. ClickHouse would repeat the same request after that error.
     */
    private static ErrorCode tooLarge(ClientRequest read) {
        return read instanceof MultiRead multi && !multi.keeperDialect()
                ? ErrorCode.MARSHALLING_ERROR
                : ErrorCode.BAD_ARGUMENTS;
    }

    /** Responds to a deferred read with the result of the replica's lookup. Does not need the tree lock. */
    void deferredRead(Request read, DeferredRead.Result found) {
        respond(read, outbox.of(read.connection()), found, Integer.MAX_VALUE);
    }

    private boolean respond(Request request, Output output, DeferredRead.Result found, int bytesMax) {
        WireOutput out = output.buffer();
        Request.Decision decision = request.decision();
        SetWatches set = decision == null && request.body() instanceof SetWatches body ? body : null;

        watches.releaseEvents(request.connection());
        boolean replayedAll = set != null && watches.restore(request, set, out); // The events precede the response.
        long zxid = zxidOf(decision, found);
        boolean sasl = request.type() == OpCode.SASL; // Only a SASL response has both an error and a body.
        long before = output.length();
        int start = Replies.begin(
                out,
                request.type() == OpCode.PING ? RequestHeader.PING_XID : request.xid(),
                zxid,
                sasl ? decision.err().code() : 0);
        int bodyStart = out.size();
        ErrorCode err = found != null && found.body() != null
                ? copyBody(request, found, output)
                : writeBody(request, output, bytesMax);
        if (err == null) {
            output.references().dropAfter(start);
            out.truncate(start);
            return false;
        } else if (err != ErrorCode.OK) {
            output.references().dropAfter(start);
            Replies.fail(out, start, request.connection().errorCode(err.code()));
        } else if (set != null && set.changesSince() >= 0) {
            out.int32(replayedAll ? 1 : 0);
        } else if (found != null && found.body() != null) {
            audit.onRead(request, found.body(), 0, found.body().length);
        } else if (decision == null) {
            audit.onRead(request, out.array(), bodyStart, out.size());
        }
        if (keepsSeenZxid(request, err)) {
            zxid = Math.min(zxid, request.connection().requests().seenZxid());
            Replies.setZxid(out, start, zxid);
        }
        int bytes = (int) (output.length() - before) - Integer.BYTES;
        out.setInt32(start, bytes);
        Path path = request.body() instanceof Exists exists ? exists.path() : RequestPath.of(request.body());
        if (err == ErrorCode.OK && path != null) {
            meter.read(path, Integer.BYTES + bytes);
        }
        countError(request, request.body(), sasl ? decision.err().code() : err.code());
        onResponded(request, bytes, zxid);
        if ((sasl || request.type() == OpCode.AUTH) && decision.err() == ErrorCode.OK) {
            watches.onAuthenticated(request, out);
        }
        return true;
    }

    /**
     * Refuses a setWatches request. A client restores its watches in several requests, and adopts the zxid of each response as its last
     * seen zxid. This response resets that zxid to its earlier value. Otherwise the next server would not report the changes that the
     * remaining watches have missed.
     */
    private void refuseRestore(Request request, SetWatches set, WireOutput out) {
        int err = request.connection().errorCode(watches.restoreRefusal().code());
        Replies.end(out, Replies.begin(out, request.xid(), set.relativeZxid(), err));
        request.connection().link().lingerOnClose();
    }

    /**
     * Returns true if the response must not advance the client's last seen zxid. After a reconnect, a client gets only the events since
     * that zxid. So a response that reveals no znode must not move the zxid past events that the access policy is withholding.
     */
    private boolean keepsSeenZxid(Request request, ErrorCode err) {
        ClientRequest body = request.body();
        boolean revealsNoZnode = err == ErrorCode.NO_AUTH
                ? body != null && !policy.grantsOf(request).allows(body)
                : request.type() == OpCode.PING || body instanceof SetWatches;
        return revealsNoZnode
                && request.connection().requests().seenZxid() > 0
                && watches.mayLackGrant(request.connection());
    }

    private long zxidOf(Request.Decision decision, DeferredRead.Result found) {
        if (decision != null && decision.zxid() != Request.ZXID_OF_TREE) {
            return decision.zxid();
        }
        return found != null ? found.zxid() : tree.lastZxid();
    }

    /** Returns null if the body would exceed its limit. */
    private ErrorCode writeBody(Request request, Output output, int bytesMax) {
        ClientRequest body = request.body();
        WireOutput out = output.buffer();
        if (request.type() == OpCode.SASL) {
            body.write(out);
            return ErrorCode.OK;
        } else if (request.decision() != null) {
            audit.onDecided(request);
            return request.decision().err();
        } else if (request.isRefusedWrite()) {
            return policy.refuse(request, out);
        } else if (NodeReads.serves(body)) {
            long sessionId = request.connection().sessionId();
            if (body instanceof GetEphemerals) {
                work.addSteps(nodes.steps(body, sessionId)); // The response may show none of the visited znodes.
            }
            Grants grants = policy.grantsOf(request);
            ErrorCode err =
                    nodes.serve(body, sessionId, request.identities(), grants, out, output.references(), bytesMax);
            work.addSteps(nodes.takeSteps());
            if (body instanceof MultiRead && err == ErrorCode.OK) {
                return watches.watchAfter(request, nodes.takeWatchedParts());
            } else if (NodeReads.mayWatch(body, err, out.array(), out.size())) {
                return watches.watchAfter(request, err);
            }
            return err;
        } else if (body instanceof GetWriteResult write) {
            writeReports.respond(request, policy.grantsOf(request), write, out);
            return ErrorCode.OK;
        } else if (body instanceof WhoAmI) {
            List<AuthId> visibleIdentities = request.identities().stream()
                    .filter(identity -> authenticator.userName(identity) != null)
                    .toList();
            out.vector(
                    visibleIdentities,
                    (AuthId identity, WireOutput to) ->
                            to.string(identity.scheme()).string(authenticator.userName(identity)));
            return ErrorCode.OK;
        }
        return request.type() == OpCode.PING || body instanceof SetWatches ? ErrorCode.OK : watches.serve(request, out);
    }

    private ErrorCode copyBody(Request read, DeferredRead.Result found, Output output) {
        if (found.body().length > NodeReads.LARGE_BYTES) {
            output.references().add(output.buffer().size(), Slice.of(found.body()));
        } else {
            output.buffer().raw(found.body());
        }
        if (NodeReads.mayWatch(read.body(), found.err(), found.body(), found.body().length)) {
            return watches.watchAfter(read, found.err());
        }
        return found.err();
    }

    private void onResponded(Request request, int bytes, long zxid) {
        long nowNanos = clock.nanos();
        long latencyMs = (nowNanos - request.receivedNanos()) / 1_000_000;
        request.connection().stats().answered(request.type(), request.xid(), zxid, clock.nowMs(nowNanos), latencyMs);
        request.connection().requests().onZxidSeen(zxid);
        meter.answered(request.type(), latencyMs, bytes);
        if (request.isWrite()) {
            request.connection()
                    .credit()
                    .onWriteAnswered(request.heapBytes(), nowNanos - request.receivedNanos(), zxid);
        }
        meter.served(request, bytes, nowNanos);
        frameLimit.onReply(request, bytes);
        if (request.isLast()) {
            outbox.closeAfterFlush(request.connection());
        }
    }
}
