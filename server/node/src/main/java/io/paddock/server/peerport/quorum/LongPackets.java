package io.paddock.server.peerport.quorum;

import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Tracks the long packets that one connection has queued. The longest packet does not count toward the connection's queue limit. Otherwise
 * a single large request could exceed the limit and close the connection, again and again after each reconnect. Thread-safe.
 */
final class LongPackets {

    /** A packet counts as long above this size. With the default {@code jute.maxbuffer}, no packet is long. */
    private static final int USUAL_BYTES_MAX = 2 << 20;

    private int count;

    /** Written under this object's lock, read by any thread. */
    private volatile long longestBytes;

    static boolean isLong(QuorumPacket packet) {
        return packet.data() != null && packet.data().length > USUAL_BYTES_MAX;
    }

    /** Returns the size of the longest packet that was queued since the queue last held no long packet. */
    long longestBytes() {
        return longestBytes;
    }

    synchronized void onQueued(long bytes) {
        count++;
        longestBytes = Math.max(longestBytes, bytes);
    }

    synchronized void onSent() {
        if (--count == 0) {
            longestBytes = 0;
        }
    }
}
