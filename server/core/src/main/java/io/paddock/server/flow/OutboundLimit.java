package io.paddock.server.flow;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the output queued for slow clients, over all event loops (hazard H47). Thread-safe. It keeps two totals:
 *
 * <ul>
 *   <li>The <em>backlog</em> is output that was sent while its socket was already full. It consists of watch events and write responses, which cannot
 *       wait. A connection with too much backlog is closed.
 *   <li>The <em>queued</em> bytes are all output of connections with a full socket. While that total is high, large reads wait, because thousands of
 *       clients may ask for the same megabyte at once.
 * </ul>
 */
public final class OutboundLimit {

    /** A connection with a smaller backlog is never closed because of the total. */
    private static final long SMALL_BACKLOG_BYTES = 64 << 10;

    private final long clientBytesMax;
    private final long totalBytesMax;
    private final AtomicLong backlog = new AtomicLong();
    private final AtomicLong queued = new AtomicLong();

    public OutboundLimit(long clientBytesMax, long totalBytesMax) {
        this.clientBytesMax = clientBytesMax;
        this.totalBytesMax = totalBytesMax;
    }

    public long backlogBytes() {
        return backlog.get();
    }

    public long queuedBytes() {
        return queued.get();
    }

    /**
     * Records a change of one connection's backlog. Returns the reason to close the connection, or null. A client that is still reading,
     * but cannot keep up with a burst, may exceed its own limit while the total backlog is below half of the total limit.
     */
    String changeBacklog(long bytesBefore, long bytesNow, boolean stuck) {
        long total = backlog.addAndGet(bytesNow - bytesBefore);
        if (bytesNow > clientBytesMax && (stuck || total > totalBytesMax / 2)) {
            return bytesNow
                    + " bytes of watch events and responses are queued for a client that is not reading; the limit is "
                    + clientBytesMax;
        } else if (bytesNow > SMALL_BACKLOG_BYTES && total > totalBytesMax) {
            return bytesNow
                    + " bytes of watch events and responses are queued for a client that is not reading, and all such connections together exceed the limit of "
                    + totalBytesMax;
        }
        return null;
    }

    void addQueued(long bytes) {
        queued.addAndGet(bytes);
    }

    /**
     * Returns true while the queued bytes are within twice the backlog limit. The bound is doubled so that a backlog alone seldom delays a
     * read.
     */
    boolean allowsLargeResponse() {
        return queued.get() <= 2 * totalBytesMax;
    }

    /** Returns true while the queued bytes are far below the level at which connections are closed. */
    boolean hasSpareMemory() {
        return queued.get() <= totalBytesMax / 4;
    }
}
