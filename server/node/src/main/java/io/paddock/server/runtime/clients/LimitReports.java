package io.paddock.server.runtime.clients;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.flow.ClientMemory;
import io.paddock.server.flow.Hold;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.metrics.Metric;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.LimitListener;
import java.util.Collection;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how often limits affect clients, and logs the cases that an operator should act on. Owned by one event loop.
 */
final class LimitReports implements LimitListener {

    private static final Logger LOG = LoggerFactory.getLogger(LimitReports.class);

    private final LogLimiter refusals = new LogLimiter();
    private final LogLimiter unknownSecrets = new LogLimiter();
    private final LogLimiter longReplies = new LogLimiter();
    private final LogLimiter longData = new LogLimiter();
    private final LogLimiter slowWatchers = new LogLimiter();
    private final LogLimiter watchRefusals = new LogLimiter();
    private final LogLimiter memoryRefusals = new LogLimiter();
    private final LogLimiter evictions = new LogLimiter();
    private final LogLimiter highUse = new LogLimiter();
    private final ClientMemory memory;
    private final Counters counters;
    private final int frameBytesMax;

    LimitReports(Counters counters, int frameBytesMax, ClientMemory memory) {
        this.memory = memory;
        this.counters = counters;
        this.frameBytesMax = frameBytesMax;
    }

    @Override
    public void connectionRefused() {
        counters.increment(Metric.CONNECTION_REJECTED);
    }

    @Override
    public void connectRefused(Connection connection) {
        counters.increment(Metric.CONNECTION_REJECTED);
        refusals.warn(LOG, "Connection throttle rejected connection of " + ClientPort.remoteOf(connection));
    }

    @Override
    public void connectRefusedForDisk(Connection connection) {
        counters.increment(Metric.CONNECTION_REJECTED);
        refusals.warn(
                LOG,
                "Rejected connection of " + ClientPort.remoteOf(connection)
                        + ": it connects too often while the disk level is DELETES_ONLY. Stop that client, or free disk space");
    }

    @Override
    public void connectRefusedForSecret(Connection connection, long sessionId) {
        counters.increment(Metric.CONNECTION_REJECTED);
        unknownSecrets.warn(
                LOG,
                () -> "Rejected connection of " + ClientPort.remoteOf(connection) + ": the password for session 0x"
                        + Long.toHexString(sessionId)
                        + " is forged, or comes from a secret that this server lacks (sessionSecretFile)."
                        + " Compare the servers with paddock status");
    }

    @Override
    public void connectAdmitted(int deficit) {
        counters.record(Metric.CONNECTION_TOKEN_DEFICIT, deficit);
    }

    @Override
    public void notKept(CloseReason reason, int connections) {
        if (reason != CloseReason.SESSION_MOVED && connections > 0) { // A moved session is still connected elsewhere.
            counters.add(Metric.LEADER_CHANGE_CONNECTIONS_CLOSED, reason.name().toLowerCase(Locale.ROOT), connections);
        }
    }

    @Override
    public void largeRequestRefused() {
        counters.increment(Metric.LARGE_REQUESTS_REJECTED);
    }

    @Override
    public void writeRefusedForDisk() {
        counters.add(Metric.SPACE_REFUSALS, "disk", 1);
    }

    @Override
    public void clientStateHigh() {
        highUse.warn(
                LOG,
                "Connections and watches use " + memory.usedBytes() + " bytes, more than 80 % of their limit of "
                        + memory.limitBytes()
                        + " bytes (maxClientStateBytes). Above 85 % the server refuses the clients that use the most. Look for a client that leaks watches or connections, or raise the heap.");
    }

    @Override
    public void watchRefusedForMemory(Connection connection, long bytes) {
        counters.increment(Metric.CLIENT_STATE_WATCHES_REFUSED);
        watchRefusals.warn(
                LOG,
                () -> "Refused a watch of " + describe(connection) + ", whose watches and identities take up to "
                        + Math.min(bytes, memory.usedBytes()) + " bytes. " + memoryAdvice());
    }

    @Override
    public void watchRefusedForCount(Connection connection, long watchesMax) {
        counters.increment(Metric.CLIENT_STATE_WATCHES_REFUSED);
        watchRefusals.warn(
                LOG,
                () -> "Refused a watch of " + describe(connection) + ": a session may watch " + watchesMax
                        + " paths (maxWatchesPerSession). Fix the client, or raise the limit.");
    }

    @Override
    public void connectionRefusedForMemory(Connection connection) {
        counters.increment(Metric.CONNECTION_REJECTED);
        counters.increment(Metric.CLIENT_STATE_CONNECTIONS_REFUSED);
        memoryRefusals.warn(
                LOG, () -> "Refused a connection from " + ClientPort.remoteOf(connection) + ". " + memoryAdvice());
    }

    @Override
    public void closedForMemory(Connection connection, long bytes) {
        counters.increment(Metric.CLIENT_STATE_CONNECTIONS_CLOSED);
        evictions.warn(
                LOG,
                () -> "Closed the connection of " + describe(connection) + ", whose watches and identities need up to "
                        + bytes + " bytes. " + memoryAdvice());
    }

    @Override
    public void socketClosedForMemory() {
        counters.increment(Metric.CLIENT_STATE_CONNECTIONS_CLOSED);
    }

    @Override
    public void deadConnectionClosed() {
        counters.increment(Metric.DEAD_CONNECTIONS_CLOSED);
    }

    private static String describe(Connection connection) {
        return "session 0x" + Long.toHexString(connection.sessionId()) + " at " + ClientPort.remoteOf(connection);
    }

    private String memoryAdvice() {
        return "Connections and watches use " + memory.usedBytes() + " of " + memory.limitBytes()
                + " bytes (maxClientStateBytes). Fix the client that leaks them, or raise the heap.";
    }

    @Override
    public void held(Hold reason) {
        counters.increment(
                switch (reason) {
                    case READ_QUOTA -> Metric.HOLDS_FOR_READ_QUOTA;
                    case OUTSTANDING_LIMIT -> Metric.HOLDS_FOR_OUTSTANDING_LIMIT;
                    case RATE_LIMIT -> Metric.HOLDS_FOR_RATE_LIMIT;
                    case HANDSHAKE -> Metric.HOLDS_FOR_HANDSHAKE;
                    case SLOW_CLIENT -> Metric.HOLDS_FOR_SLOW_CLIENT;
                    case REQUEST_MEMORY -> Metric.HOLDS_FOR_REQUEST_MEMORY;
                    case OUTPUT_MEMORY -> Metric.HOLDS_FOR_OUTPUT_MEMORY;
                    case UNCONFIRMED_SESSION -> Metric.HOLDS_FOR_UNCONFIRMED_SESSION;
                    case EVENT_BACKLOG -> Metric.HOLDS_FOR_EVENT_BACKLOG;
                    case WORK_BUDGET -> Metric.HOLDS_FOR_WORK_BUDGET;
                    case AUDIT_LOG -> Metric.HOLDS_FOR_AUDIT_LOG;
                    case EARLIER_REQUEST -> Metric.HOLDS_FOR_EARLIER_REQUEST;
                    case WRITE_BATCH -> Metric.HOLDS_FOR_WRITE_BATCH;
                });
    }

    @Override
    public void readDeferred() {
        counters.increment(Metric.DEFERRED_READS);
    }

    @Override
    public void requestWaits() {
        counters.increment(Metric.REQUEST_THROTTLE_WAIT_COUNT);
    }

    @Override
    public void requestEntered(long waitedMs) {
        counters.record(Metric.REQUEST_THROTTLE_QUEUE_TIME_MS, waitedMs);
    }

    @Override
    public void requestStale(boolean dropped) {
        counters.increment(dropped ? Metric.STALE_REQUESTS_DROPPED : Metric.STALE_REQUESTS);
    }

    @Override
    public void requestThrottled() {
        counters.increment(Metric.THROTTLED_OPS);
    }

    @Override
    public void replyStale() {
        counters.increment(Metric.STALE_REPLIES);
    }

    @Override
    public void replyOverFrameLimit(OpCode type, Path path, int bytes) {
        longReplies.warn(
                LOG,
                "The reply to " + type + (path == null ? "" : " of " + path) + " has " + bytes
                        + " bytes. It was sent, but a client with this server's jute.maxbuffer (" + frameBytesMax
                        + ") closes the connection instead of reading it. Raise jute.maxbuffer on the clients, or store less in this znode.");
    }

    @Override
    public void replyRefused(int bytes) {
        longReplies.warn(
                LOG,
                "Refused a multiRead or getChildren whose response would take about " + bytes
                        + " bytes. Read less in one request, or give the server a larger heap.");
    }

    @Override
    public void overtakenReadRefused() {
        longReplies.warn(
                LOG,
                "Closed a connection, or failed reads of ClickHouse: a znode grew while many reads of it were queued, and the responses would grow beyond their share of the heap. Reduce the clients' outstanding requests, or give the server a larger heap.");
    }

    @Override
    public void watchersCutOff(Collection<Connection> watchers) {
        slowWatchers.warn(
                LOG,
                "Watch events are produced faster than clients read them. Closed the " + watchers.size()
                        + " connections with the most events, including "
                        + ClientPort.remoteOf(watchers.iterator().next())
                        + ". Their sessions remain valid. Narrow the persistent watches, or spread the clients over more servers.");
    }

    @Override
    public void dataNearFrameLimit(Path path, int bytes) {
        longData.warn(
                LOG,
                "The data written to " + path + " has " + bytes + " bytes, so close to jute.maxbuffer ("
                        + frameBytesMax
                        + ") that clients with the same limit may be unable to read it back. Give the clients a"
                        + " larger jute.maxbuffer, or write less.");
    }
}
