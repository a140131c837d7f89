package io.paddock.server.flow;

/**
 * The reasons for which an event loop delays a request on purpose. Each has a metric. Delays by the request throttle are counted in
 * ZooKeeper's throttle metrics instead.
 */
public enum Hold {
    /** The client's address or identity has exceeded its limit on requests per second. */
    RATE_LIMIT,
    /** The connection has used its read quota for this iteration of the event loop. */
    READ_QUOTA,
    /** The loop has too many outstanding requests, so it stops reading the connection. */
    OUTSTANDING_LIMIT,
    /** Requests in flight use too much memory, so the loop stops reading the connection. */
    REQUEST_MEMORY,
    /** The request arrived before the session was open, or during a SASL step. */
    HANDSHAKE,
    /** A read waits until its client has received the earlier responses. */
    SLOW_CLIENT,
    /** A large read waits because the responses queued for all clients use too much memory. */
    OUTPUT_MEMORY,
    /**
     * All output of a connection waits until the leader confirms the session. The server may be partitioned from the quorum, and any
     * response would make the client believe that its session is still valid.
     */
    UNCONFIRMED_SESSION,
    /** Reads wait until the loop has sent a backlog of watch events. */
    EVENT_BACKLOG,
    /** Reads wait for the next iteration, because earlier reads have used up the {@link WorkBudget}. */
    WORK_BUDGET,
    /** A write waits because the audit log is behind. */
    AUDIT_LOG,
    /** A write waits for an earlier request of its connection. */
    EARLIER_REQUEST,
    /** Writes wait briefly, so that they are committed in one batch with the writes of other clients. */
    WRITE_BATCH
}
