package io.paddock.server.replica;

import java.util.List;

/** An input that {@link ReplicaDriver} passes to the replica. Any thread may create one; the creator must not change it afterwards. */
public sealed interface ReplicaInput {

    /**
     * A batch of requests from one client event loop.
     *
     * @param term identifies the uninterrupted period of serving in which the clients connected; the driver drops a batch from another
     *     period
     * @param postedNanos when the batch was queued, only for metrics
     */
    record Requests(List<Submission> submissions, long term, long postedNanos) implements ReplicaInput {}

    /** The log is on disk up to and including {@code zxid}. */
    record LogSynced(long zxid) implements ReplicaInput {}

    /**
     * An action that runs on the replica thread. It delivers packets from other servers, reports a finished disk operation, or runs an
     * operator's query.
     */
    record Event(Runnable action) implements ReplicaInput {}

    /** Starts the shutdown. The replica finishes the writes in flight and drops later requests. */
    record Stop() implements ReplicaInput {}
}
