package io.paddock.server.runtime.clients;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Namespaces;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.ShardMeter;

/** Records the activity of one client event loop in the metrics. Owned by that loop. */
final class LoopMeter implements ShardMeter {

    private final Counters counters;
    private final Namespaces namespaces = new Namespaces();
    private final LoopActivity activity;

    /** @param slowMs the latency from which a request counts as slow; 0 disables the detection */
    LoopMeter(Counters counters, long slowMs) {
        this.counters = counters;
        this.activity = new LoopActivity(slowMs);
    }

    LoopActivity activity() {
        return activity;
    }

    /** Returns the counters of this event loop. */
    Counters counters() {
        return counters;
    }

    @Override
    public void received() {
        counters.increment(Metric.PACKETS_RECEIVED);
    }

    @Override
    public void bytesReceived(int bytes) {
        counters.add(Metric.BYTES_RECEIVED_COUNT, bytes);
    }

    @Override
    public void connectRequested() {
        counters.increment(Metric.CONNECTION_REQUEST_COUNT);
    }

    @Override
    public void sessionCreated() {
        OperationCounts.count(counters, OpCode.CREATE_SESSION);
    }

    @Override
    public void resumeRequested() {
        counters.increment(Metric.CONNECTION_REVALIDATE_COUNT);
    }

    @Override
    public void disconnected() {
        counters.increment(Metric.CONNECTION_DROP_COUNT);
    }

    @Override
    public void sessionlessExpired() {
        counters.increment(Metric.SESSIONLESS_CONNECTIONS_EXPIRED);
    }

    @Override
    public void droppedEarly() {
        counters.increment(Metric.CNXN_CLOSED_WITHOUT_ZK_SERVER_RUNNING);
    }

    @Override
    public void handshakeFailed() {
        counters.increment(Metric.UNSUCCESSFUL_HANDSHAKE);
    }

    @Override
    public void answered(OpCode type, long latencyMs, int bytes) {
        counters.increment(Metric.PACKETS_SENT);
        counters.record(Metric.LATENCY, latencyMs);
        counters.record(Metric.CLIENT_RESPONSE_SIZE, bytes);
        counters.add(Metric.RESPONSE_BYTES, bytes);
        if (type == null) {
            return;
        }
        OperationCounts.count(counters, type);
        if (type.kind() == OpCode.Kind.WRITE) {
            counters.record(Metric.UPDATELATENCY, latencyMs);
        } else if (type.kind() == OpCode.Kind.READ) {
            counters.record(Metric.READLATENCY, latencyMs);
        }
    }

    @Override
    public void failed(int err) {
        OperationCounts.countError(counters, err);
    }

    @Override
    public void denied(Request request, ClientRequest operation) {
        counters.increment(Metric.OP_COUNT_NO_AUTH);
        activity.denied(request, operation);
    }

    @Override
    public void requestTooLong() {
        counters.increment(Metric.OP_COUNT_TOO_LONG);
    }

    @Override
    public void served(Request request, int replyBytes, long nowNanos) {
        activity.served(request, replyBytes, nowNanos);
    }

    @Override
    public void read(Path path, int bytes) {
        String namespace = namespaces.of(path);
        if (namespace != null) {
            counters.record(Metric.READ_PER_NAMESPACE, namespace, bytes);
        }
    }

    @Override
    public void sent() {
        counters.increment(Metric.PACKETS_SENT);
    }

    @Override
    public void notified() {
        counters.increment(Metric.PACKETS_SENT);
    }

    @Override
    public void notified(int bytes) {
        notified();
        counters.add(Metric.WATCH_BYTES, bytes);
    }

    @Override
    public void fired(WatchEventType type, int watchers) {
        Metric metric = switch (type) {
            case NODE_CREATED -> Metric.NODE_CREATED_WATCH_COUNT;
            case NODE_DELETED -> Metric.NODE_DELETED_WATCH_COUNT;
            case NODE_DATA_CHANGED -> Metric.NODE_CHANGED_WATCH_COUNT;
            case NODE_CHILDREN_CHANGED -> Metric.NODE_CHILDREN_WATCH_COUNT;
        };
        counters.record(metric, watchers);
    }
}
