package io.paddock.server.session.pipeline;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.SharedPool;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.NodeReads;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestQueue;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides whether a write may overtake an earlier read of its connection (decision 0028). The overtaken read is called a
 * {@link DeferredRead}. Without deferred reads, a client that alternates reads and writes would get one write per fsync. The response of a
 * deferred read cannot wait for a slow client, so its memory is reserved in advance.
 *
 * <p>Owned by the event loop.
 */
public final class DeferredReads {

    /** The limit on the deferred responses of one connection, unless it borrows from the shared pool. */
    public static final int CONNECTION_BYTES_MAX = 1 << 20;

    /**
     * The limit on the large deferred responses of one loop, unless it borrows from the shared pool. The replica copies these responses
     * while it holds the tree lock.
     */
    private static final int LOOP_BYTES_MAX = 4 << 20;

    /** The loop's limit is at most {@link ResponseLimits#multiReadBytesMax} divided by this number, so that it is lower with a small heap. */
    private static final int LOOP_LIMIT_DIVISOR = 4;

    /** A read that visits more znodes than this is not deferred, because each attempt would visit them again. */
    private static final int STEPS_MAX = 1_000;

    /** The bytes charged for each visited znode, even if the response omits the znode. */
    private static final int STEP_BYTES = 32;

    private final NodeReads nodes;
    private final ClientGrants grants;
    private final FlowControl flow;
    private final WorkBudget work;
    private final SharedPool spareBytes;
    private final LimitListener listener;
    private final int multiReadBytesMax;
    private final int loopBytesMax;
    private final Set<DeferredRead> borrowing = new HashSet<>();
    private long loopBytes;

    public DeferredReads(
            NodeReads nodes,
            ClientGrants grants,
            FlowControl flow,
            WorkBudget work,
            ResponseLimits limits,
            LimitListener listener) {
        this.nodes = nodes;
        this.grants = grants;
        this.flow = flow;
        this.work = work;
        this.spareBytes = limits.spareDeferredBytes();
        this.listener = listener;
        this.multiReadBytesMax = limits.multiReadBytesMax();
        this.loopBytesMax = Math.min(LOOP_BYTES_MAX, limits.multiReadBytesMax() / LOOP_LIMIT_DIVISOR);
    }

    /** Returns true if this request, which is the first waiting one, delays a write and can be deferred. Does not need the tree lock. */
    boolean isCandidate(Request read) {
        Connection connection = read.connection();
        return connection.requests().hasWaitingWrite()
                && (needsNoTree(read) || (read.decision() == null && NodeReads.serves(read.body())))
                && connection.link().isWritable()
                && !connection.isMuted()
                && flow.allowsLargeResponse();
    }

    /** Defers a read that passed {@link #isCandidate}, if there is memory for its response. Requires the tree lock. */
    boolean tryDefer(Request read) {
        Connection connection = read.connection();
        int steps = needsNoTree(read) ? 1 : nodes.steps(read.body(), connection.sessionId());
        work.addRequest(0);
        if (steps > STEPS_MAX || NodeReads.setsSeveralWatches(read.body())) {
            return false;
        }
        work.addSteps(steps - 1L);
        int bytes = (int) Math.min(Integer.MAX_VALUE, expectedBytes(read, steps));
        if (read.body() instanceof MultiRead && bytes > multiReadBytesMax) {
            return false; // The response may be too large, and only the event loop can report that error.
        }
        boolean fits = (long) connection.requests().deferredBytes() + bytes <= CONNECTION_BYTES_MAX
                && loopBytes + ifLarge(bytes) <= loopBytesMax;
        if (!fits && !tryBorrow(bytes)) {
            return false;
        }
        DeferredRead deferred = new DeferredRead(
                needsNoTree(read) ? null : read.body(),
                connection.sessionId(),
                read.identities(),
                bytes,
                grants.of(read));
        if (fits) {
            loopBytes += ifLarge(bytes);
        } else {
            borrowing.add(deferred);
        }
        connection.requests().deferFirstWaiting(deferred);
        listener.readDeferred();
        return true;
    }

    /** Called when the read has its response, or its connection has closed. */
    void release(DeferredRead read) {
        if (!borrowing.isEmpty() && borrowing.remove(read)) {
            spareBytes.giveBack(read.expectedBytes());
        } else {
            loopBytes -= ifLarge(read.expectedBytes());
        }
    }

    private static int ifLarge(int bytes) {
        return bytes > NodeReads.LARGE_BYTES ? bytes : 0;
    }

    private boolean tryBorrow(int bytes) {
        int loan = flow.hasSpareOutboundMemory() ? spareBytes.borrow(bytes) : 0;
        if (loan > 0 && loan < bytes) {
            spareBytes.giveBack(loan);
        }
        return loan == bytes;
    }

    private boolean needsNoTree(Request read) {
        if (read.type() == OpCode.AUTH && grants.guard() != null) {
            return false; // Authentication may activate watches that the access policy had forbidden.
        } else if (read.decision() != null) {
            return !read.isLast() && read.type() != OpCode.SASL; // Such a response has no body.
        }
        ClientRequest body = read.body();
        return read.type() == OpCode.PING
                || body instanceof WhoAmI
                || body instanceof AddWatch
                || body instanceof CheckWatches
                || body instanceof RemoveWatches;
    }

    private long expectedBytes(Request read, int steps) {
        RequestQueue queue = read.connection().requests();
        if (read.decision() != null) {
            return NodeReads.PART_BYTES;
        } else if (read.body() instanceof GetEphemerals get) {
            return nodes.bytesOfEphemerals(read.connection().sessionId(), get)
                    + (long) STEP_BYTES * steps
                    + queue.creatingBytes();
        } else if (read.body() instanceof WhoAmI) {
            return NodeReads.PART_BYTES
                    + read.identities().stream()
                            .mapToLong(identity ->
                                    (long) NodeReads.PART_BYTES + identity.id().length())
                            .sum();
        }
        return expectedBytes(read.body(), queue);
    }

    /** Estimates the size of the response. This includes the data of the connection's own writes in flight, which the read may return. */
    private long expectedBytes(ClientRequest read, RequestQueue queue) {
        if (read instanceof MultiRead multi) {
            return NodeReads.PART_BYTES
                    + multi.ops().stream()
                            .mapToLong(op -> expectedBytes(op, queue))
                            .sum();
        }
        long currentBytes = nodes.expectedBytes(read);
        return read instanceof GetData
                ? Math.max(currentBytes, NodeReads.PART_BYTES + queue.dataBytesInFlight(read.path()))
                : currentBytes;
    }
}
