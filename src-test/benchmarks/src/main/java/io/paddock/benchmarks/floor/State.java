package io.paddock.benchmarks.floor;

/** What a floor keeps of the writes besides their log. Owned by the loop. */
interface State {
    /** The mean distance of snapshots with the default snapCount. */
    int SNAPSHOT_WRITES = 75_000;

    /** At the leader: what all are to log for these frames. Each of both is behind its length. */
    default byte[] decide(byte[] writes) {
        return writes;
    }

    /** What was decided is committed, in the same order. */
    void store(byte[] decided);
}
