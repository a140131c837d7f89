package io.paddock.server.flow;

/**
 * The reasons for which an event loop delays a request on purpose. Each has a metric. Delays by the request throttle are counted in
 * ZooKeeper's throttle metrics instead.
 */
public enum Hold {
    /** The client's address or identity has exceeded its requests per second. */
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
     * All output of a connection waits, because the server may be partitioned and the session could expire while its client considers it
     * valid.
     */
    UNCONFIRMED_SESSION,
    /** Reads wait until the loop has sent a backlog of watch events. */
    EVENT_BACKLOG,
    /** Reads wait for the next iteration, because earlier reads have used the work budget. */
    WORK_BUDGET,
    /** A write waits for an earlier request of its connection. */
    EARLIER_REQUEST,
    /** Writes wait for the writes of other clients. */
    WRITE_BATCH
}
