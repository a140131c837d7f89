package io.paddock.benchmarks.load;

import java.util.function.IntFunction;

/** What a {@link Loader} sends: asked for one frame after the other, by its thread. */
@FunctionalInterface
public interface Work {

    /**
     * The next frame for this connection, with its length and any xid. It is copied before the next call.
     *
     * @return null if this connection has nothing more to send
     */
    byte[] next(int connection);

    /** So many frames, made from their numbers, for whichever connection has room. */
    static Work counted(int count, IntFunction<byte[]> frame) {
        int[] next = new int[1];
        return connection -> next[0] < count ? frame.apply(next[0]++) : null;
    }
}
