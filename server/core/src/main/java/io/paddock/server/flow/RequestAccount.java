package io.paddock.server.flow;

import io.paddock.server.flow.ByteSemaphore.Ticket;

/**
 * Tracks the memory that one connection's requests take from the shared {@link TrafficMemory}.
 *
 * <p>The next frame may have to wait for memory twice: a long frame before it is received, and any frame before it is decoded. Each
 * reservation is a {@link ByteSemaphore.Ticket}. The loop does not read from the connection while a frame waits.
 *
 * <p>Owned by the event loop.
 */
final class RequestAccount {

    /**
     * A connection may always have this much in flight, so a client with a few small requests never waits for the large requests of other
     * clients.
     */
    static final int FREE_BYTES = 16 << 10;

    /** The maximum size of pings and most reads. Such frames never wait, because the limit on outstanding requests bounds them. */
    private static final int SHORT_FRAME_BYTES = 128;

    /**
     * A decoded multi of tiny operations uses this many times the size of its frame. A frame's ticket assumes this worst case until the
     * frame is decoded.
     */
    private static final int DECODED_FACTOR = 8;

    private final FlowControl flow;
    private final WriteWindow window = new WriteWindow();
    private long heldBytes;

    /** The tickets for receiving and decoding the next frame. Each is null if the frame has not needed it. */
    private Ticket receiving;

    private Ticket decoding;

    /** The number of periodic checks since {@link #receiving} was granted. */
    private int receivingChecks;

    /** True from the time the transport is refused memory until a retry succeeds. */
    private boolean waiting;

    RequestAccount(FlowControl flow) {
        this.flow = flow;
    }

    boolean isWaiting() {
        return waiting;
    }

    /** Returns true if other connections may be waiting for memory that this one holds. */
    boolean delaysOthers() {
        return (heldBytes > FREE_BYTES || decoding != null)
                && flow.memory().requests().isFull();
    }

    boolean isWindowFull() {
        return heldBytes >= window.bytes();
    }

    /** Adjusts the {@link WriteWindow} for a completed write. Call after the write's bytes are released. */
    void onWriteAnswered(long writeBytes, long latencyNanos, long zxid) {
        window.onAnswered(writeBytes, heldBytes + writeBytes, latencyNanos, zxid);
    }

    /**
     * Call periodically. If a frame arrives slowly while memory is short, its ticket is released so that waiting frames go first. The frame
     * requests a new ticket when more of its bytes arrive.
     */
    void checkReceiving() {
        boolean isArriving = receiving != null && receiving.isGranted() && !waiting && decoding == null;
        if (isArriving && ++receivingChecks > 1 && flow.memory().frames().isFull()) {
            releaseTickets();
        }
    }

    void reserveBuffer(int frameBytes, Runnable onGranted) {
        if (receiving == null) {
            receiving = flow.memory().frames().acquire(frameBytes, onGranted);
            receivingChecks = 0;
        }
        setWaiting(!receiving.isGranted());
    }

    boolean tryReserveHeap(int frameBytes, Runnable onGranted) {
        if (decoding == null && needsTicket(frameBytes)) {
            decoding = flow.memory().requests().acquire((long) DECODED_FACTOR * frameBytes, onGranted);
        }
        setWaiting(decoding != null && !decoding.isGranted());
        return !waiting;
    }

    private boolean needsTicket(int frameBytes) {
        return frameBytes > FREE_BYTES
                || (frameBytes > SHORT_FRAME_BYTES
                        && heldBytes + frameBytes > FREE_BYTES
                        && flow.memory().requests().isFull());
    }

    /** Called when the next frame has been decoded or dropped. */
    void releaseTickets() {
        setWaiting(false);
        if (receiving != null) {
            flow.memory().frames().release(receiving);
            receiving = null;
        }
        if (decoding != null) {
            flow.memory().requests().release(decoding);
            decoding = null;
        }
    }

    void add(long bytes) {
        heldBytes += bytes;
        flow.addRequestBytes(bytes);
    }

    void releaseAll() {
        add(-heldBytes);
        releaseTickets();
    }

    private void setWaiting(boolean value) {
        if (waiting != value) {
            waiting = value;
            flow.addReadersWithoutMemory(value ? 1 : -1);
            if (value) {
                flow.onHold(Hold.REQUEST_MEMORY);
            }
        }
    }
}
