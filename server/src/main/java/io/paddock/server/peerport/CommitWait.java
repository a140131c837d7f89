package io.paddock.server.peerport;

import io.paddock.server.zab.PacketType;
import io.paddock.server.zab.QuorumPacket;

/**
 * Whether what is to be sent on a link may wait a moment for the next packet (decision 0017). So it is with many COMMITs and nothing
 * else, to a follower that has passed no request on of late: behind a large batch the next PROPOSALs are near, and no client there waits for
 * an answer.
 *
 * <p>Owned by the event loop. Times are given, in monotonic nanoseconds.
 */
final class CommitWait {
    static final int COMMITS_MIN = 16;
    static final long WAIT_NANOS = 1_000_000;

    /** So long after its last request a follower is told of everything at once. */
    static final long ASKING_NANOS = 100_000_000;

    /** Of the packets since the last decision. */
    private int commits;

    private boolean others;
    private boolean asked;
    private long askedNanos;
    private boolean waiting;

    CommitWait(long nowNanos) {
        askedNanos = nowNanos - ASKING_NANOS;
    }

    void onReceived(QuorumPacket packet) {
        asked |= packet.code() == PacketType.REQUEST.code();
    }

    void onWritten(QuorumPacket packet) {
        if (packet.code() == PacketType.COMMIT.code()) {
            commits++;
        } else {
            others = true;
        }
    }

    /** If so, this is to be asked again after {@link #WAIT_NANOS}, and then all goes. */
    boolean waits(long nowNanos) {
        if (asked) {
            askedNanos = nowNanos;
        }
        waiting = !waiting && !others && commits >= COMMITS_MIN && nowNanos - askedNanos >= ASKING_NANOS;
        commits = 0;
        others = false;
        asked = false;
        return waiting;
    }
}
