package io.paddock.server.peerport.quorum;

import io.paddock.server.zab.wire.QuorumPacket;

/**
 * The long packets that one connection has queued. The longest does not count toward the connection's limit. Otherwise
 * one request could close the connection, and would do so again after each reconnect. Thread-safe.
 */
final class LongPackets {

    /** No packet is longer with the default {@code jute.maxbuffer}. */
    private static final int USUAL_BYTES_MAX = 2 << 20;

    private int count;

    /** Written under this object's lock, read by any thread. */
    private volatile long longestBytes;

    static boolean isLong(QuorumPacket packet) {
        return packet.data() != null && packet.data().length > USUAL_BYTES_MAX;
    }

    /** The size of the longest packet since the link last had no long packet. */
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
