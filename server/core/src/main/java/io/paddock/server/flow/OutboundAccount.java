package io.paddock.server.flow;

import java.util.function.LongSupplier;

/**
 * Tracks the output that is queued for one connection, and counts it toward the {@link OutboundLimit}. Aborts the connection when its
 * client is too slow. Owned by the event loop.
 */
final class OutboundAccount {

    /** A client that receives nothing for this long is stuck. */
    private static final long STUCK_SECONDS = 5;

    private final OutboundLimit limit;
    private final Transport transport;
    private final LongSupplier nanos;

    private long backlogBytes;

    /** The output queued after the last flush that left the socket full. */
    private long queuedBytes;

    /** The time at which the socket became full, or at which the client last received output. */
    private long progressNanos;

    private boolean aborted;

    OutboundAccount(OutboundLimit limit, Transport transport, LongSupplier nanos) {
        this.limit = limit;
        this.transport = transport;
        this.nanos = nanos;
    }

    /**
     * Accounts for flushed output. Only output that is sent to an already full socket counts as backlog, so a client that has received all
     * earlier output may be sent any amount.
     */
    void onFlushed(long bytes, boolean socketWasFull) {
        if (aborted || transport.isWritable()) {
            return;
        }
        if (queuedBytes == 0) {
            progressNanos = nanos.getAsLong();
        }
        setQueued(transport.queuedBytes());
        if (socketWasFull) {
            setBacklog(Math.min(backlogBytes + bytes + Transport.WRITE_OVERHEAD_BYTES, queuedBytes));
        }
    }

    /**
     * Returns true if the client has received queued output since the previous call.
     *
     * @param delaysRequests true if other connections may be waiting for the memory of this connection's requests
     */
    boolean checkProgress(boolean delaysRequests) {
        boolean progress = transport.madeProgress();
        if (progress) {
            progressNanos = nanos.getAsLong();
        }
        if (!aborted && isStuck()) {
            // The backlog may have grown beyond the client's limit while the client was still reading.
            setBacklog(Math.min(backlogBytes, transport.queuedBytes()));
            if (!limit.allowsLargeResponse()) {
                abort("the client has read none of " + queuedBytes + " bytes for " + STUCK_SECONDS
                        + " s, and large responses to other clients are waiting for that memory");
            } else if (delaysRequests) {
                abort("the client has read none of " + queuedBytes + " bytes for " + STUCK_SECONDS
                        + " s, and other clients are waiting for the memory of its requests");
            }
        }
        return progress;
    }

    void release() {
        setQueued(0);
        if (backlogBytes > 0) {
            setBacklog(0);
        }
    }

    private boolean isStuck() {
        return queuedBytes > 0 && nanos.getAsLong() - progressNanos > STUCK_SECONDS * 1_000_000_000;
    }

    private void setQueued(long bytes) {
        if (bytes != queuedBytes) {
            limit.addQueued(bytes - queuedBytes);
            queuedBytes = bytes;
        }
    }

    private void setBacklog(long bytes) {
        String reason = limit.changeBacklog(backlogBytes, bytes, isStuck());
        backlogBytes = bytes;
        if (reason != null) {
            abort(reason);
        }
    }

    private void abort(String reason) {
        if (!aborted) {
            aborted = true;
            transport.abort(reason);
        }
    }
}
