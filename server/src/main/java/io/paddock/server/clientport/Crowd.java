package io.paddock.server.clientport;

import io.paddock.server.session.SessionShard;
import java.util.function.Supplier;

/**
 * How many connections want something of one loop, and so how much each of them gets in a {@link Turn} (decision 0032).
 *
 * <p>Owned by that loop.
 */
final class Crowd {

    /** The requests that all share in a turn of the loop: some tens of milliseconds. */
    static final int SHARED_REQUESTS = 16_384;

    /** With fewer, system calls would be most of the work. */
    static final int SHARE_MIN = 16;

    private static final int SHARED_BYTES = 16 << 20;
    static final int READ_BYTES_MIN = 2 << 10;
    static final int READ_BYTES_MAX = 64 << 10;

    /** Gives null while this server does not serve. */
    private final Supplier<SessionShard> shards;

    /** Connections that have requests left over for their next turn. */
    private int queued;

    /** Those that have come with new ones in this burst. */
    private int arrived;

    Crowd(Supplier<SessionShard> shards) {
        this.shards = shards;
    }

    void onArrived() {
        arrived++;
    }

    void onBurstEnded() {
        arrived = 0;
    }

    void onQueued() {
        queued++;
    }

    void onDequeued() {
        queued--;
    }

    /** Requests for one turn. */
    int share() {
        int ofLoop = Math.max(SHARE_MIN, SHARED_REQUESTS / (1 + queued + arrived));
        SessionShard shard = shards.get();
        return shard == null ? ofLoop : Math.min(ofLoop, shard.excessOfEach());
    }

    /** So much is read of a connection at a time, and ahead of its turn. The rest waits in its socket, where it holds the client back. */
    int readBytes() {
        SessionShard shard = shards.get();
        int each = SHARED_BYTES / (1 + queued + arrived + (shard == null ? 0 : shard.stalled()));
        return Math.max(READ_BYTES_MIN, Math.min(READ_BYTES_MAX, each));
    }
}
