package io.paddock.server.session.pipeline;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Request;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * ZooKeeper's request throttle: holds requests back while too many are {@linkplain FlowControl#admitted admitted} (server semantics, section 12). It has
 * one queue in the order of arrival, so the order within each connection is kept. Owned by the event loop.
 */
public final class RequestThrottle {

    private static final long NANOS_PER_MS = 1_000_000;

    private final FlowControl flow;
    private final Outbox outbox;
    private final LimitListener listener;
    private final Consumer<Request> next;
    private final ArrayDeque<Request> queue = new ArrayDeque<>();
    private RequestThrottleOptions options;

    /** True if the metrics already count the wait of the request at the head of the queue. */
    private boolean headCounted;

    /** @param next receives the admitted requests, including the writes of connections that have closed meanwhile */
    public RequestThrottle(
            RequestThrottleOptions options,
            FlowControl flow,
            Outbox outbox,
            LimitListener listener,
            Consumer<Request> next) {
        this.options = options;
        this.flow = flow;
        this.outbox = outbox;
        this.listener = listener;
        this.next = next;
    }

    public void use(RequestThrottleOptions newOptions) {
        options = newOptions;
    }

    /**
     * Queues the request, or passes it on if the throttle is off. Even then it is queued while earlier requests are waiting, to keep the
     * order.
     */
    public void add(Request request) {
        if (options.requestsMax() > 0 || !queue.isEmpty()) {
            queue.add(request);
        } else {
            next.accept(request);
        }
    }

    public int queued() {
        return queue.size();
    }

    public boolean canAdmit() {
        return !queue.isEmpty() && !isFull();
    }

    /** Admits requests until the throttle is full. The event loop calls this after it has written responses, so no polling is needed. */
    public void admit(long nowNanos) {
        while (!queue.isEmpty()) {
            Request head = queue.peek();
            long waitedMs = (nowNanos - head.receivedNanos()) / NANOS_PER_MS;
            boolean dropped = isDropped(head, waitedMs);
            if (!dropped && isFull()) {
                if (!headCounted) {
                    headCounted = true;
                    listener.requestWaits();
                }
                return;
            }
            queue.remove();
            headCounted = false;
            if (!dropped) {
                admit(head, waitedMs);
            }
        }
    }

    private void admit(Request request, long waitedMs) {
        if (isStale(request, waitedMs)) {
            listener.requestStale(false);
        }
        listener.requestEntered(waitedMs);
        if (options.throttledAfterMs() > 0 && waitedMs > options.throttledAfterMs() && mayBeRefused(request)) {
            listener.requestThrottled();
            request.decide(ErrorCode.THROTTLED_OP, Request.ZXID_OF_TREE, false);
        }
        if (!request.connection().isDisconnected() || request.isWrite()) {
            next.accept(request);
        }
    }

    private boolean isFull() {
        return options.requestsMax() > 0 && options.requestsMax() <= flow.admitted();
    }

    /** Returns true if the request must be dropped. Once a request is dropped, all later requests of its connection are dropped too. */
    private boolean isDropped(Request head, long waitedMs) {
        Connection connection = head.connection();
        if (!connection.requests().isBroken() && options.dropStale() && isStale(head, waitedMs)) {
            listener.requestStale(true);
            connection.requests().markBroken();
            if (!connection.isDisconnected()) {
                connection.closingFor(DisconnectCause.OVERLOAD);
                outbox.closeAfterFlush(connection);
            }
        }
        return connection.requests().isBroken();
    }

    private boolean isStale(Request request, long waitedMs) {
        boolean late =
                options.staleWhenLate() && waitedMs > request.connection().timeoutMs();
        boolean abandoned =
                options.staleWhenDisconnected() && request.connection().isDisconnected();
        return (late || abandoned) && request.type() != OpCode.CLOSE_SESSION;
    }

    /**
     * Returns true if the request may fail with ThrottledOp. An error that was determined before the throttle takes precedence (client
     * protocol, section 3.4).
     */
    private static boolean mayBeRefused(Request request) {
        boolean isUndecided = request.decision() == null || request.decision().err() == ErrorCode.MARSHALLING_ERROR;
        return isUndecided && request.type() != OpCode.PING && request.type() != OpCode.CLOSE_SESSION;
    }
}
