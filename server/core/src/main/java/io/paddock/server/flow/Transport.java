package io.paddock.server.flow;

/**
 * The operations on one client's socket that flow control needs. Called by the event loop that owns the socket. The transport reports its
 * events to that loop's shard ({@code SessionShard}), which manages the loop's client connections.
 */
public interface Transport {

    /** The approximate memory of a queued write, in addition to its bytes. */
    int WRITE_OVERHEAD_BYTES = 256;

    /** Returns false while the socket is full. The transport reports to its shard when the socket becomes writable again. */
    boolean isWritable();

    /** Returns the memory used by output that the socket has not accepted yet. */
    long queuedBytes();

    /** Returns true if, since the previous call, the client has received some of its queued output. */
    boolean madeProgress();

    /** Starts or stops reading. The socket then consults {@link Credit#wantsBytes}, and may still deliver frames that have already arrived. */
    void wantFrames(boolean wanted);

    /** Asks for a call of {@link Credit#tryResumeReading} after the event loop has polled its sockets. */
    void readLater();

    /** Closes the socket soon, without waiting for the queued output. The transport must not call the shard before this method returns. */
    void abort(String reason);
}
