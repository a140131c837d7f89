package io.paddock.server.clientport;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What piles up for clients that do not take what they were sent before, over all event loops. Reads wait for their
 * client; events and the answers to writes cannot, so they are bounded here (hazard H47). Long replies wait, too, while those of
 * all clients take much of the memory: thousands may ask for the same megabyte at once. Any thread.
 */
final class UntakenOutput {

    /** While all have less than this part of what they may, one may have more than its share, unless its client stands still. */
    private static final int BURST_PARTS = 2;

    /** A connection with less is not to blame for what waits in all. */
    private static final long BLAMELESS_BYTES = 64 << 10;

    private final long eachBytesMax;
    private final long allBytesMax;
    private final AtomicLong all = new AtomicLong();

    /** All output of the connections whose sockets are full, as of their last flush. */
    private final AtomicLong waiting = new AtomicLong();

    UntakenOutput(long eachBytesMax, long allBytesMax) {
        this.eachBytesMax = eachBytesMax;
        this.allBytesMax = allBytesMax;
    }

    /**
     * What waits for one connection has changed. Answers null, or why that connection is to be closed.
     *
     * @param standsStill false for a client that may only be slower than a burst, or far away
     */
    String change(long bytesBefore, long bytesNow, boolean standsStill) {
        long sum = all.addAndGet(bytesNow - bytesBefore);
        if (bytesNow > eachBytesMax && (standsStill || sum > allBytesMax / BURST_PARTS)) {
            return bytesNow
                    + " bytes of watch events and responses are queued for a client that is not reading; the limit is "
                    + eachBytesMax;
        } else if (bytesNow > BLAMELESS_BYTES && sum > allBytesMax) {
            return bytesNow
                    + " bytes of watch events and responses are queued for a client that is not reading, and all such connections together exceed the limit of "
                    + allBytesMax;
        }
        return null;
    }

    void addWaiting(long bytes) {
        waiting.addAndGet(bytes);
    }

    /** Twice the bound of events and answers: those seldom keep a read waiting. */
    boolean hasRoomForLongReply() {
        return waiting.get() <= 2 * allBytesMax;
    }

    /** Far from where a connection is closed for the sum. */
    boolean hasRoomForBurst() {
        return waiting.get() <= allBytesMax / (2 * BURST_PARTS);
    }

    long bytes() {
        return all.get();
    }
}
