package io.paddock.benchmarks.floor;

/** The state that a floor server builds from the writes, in addition to its log. Owned by the event loop. */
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
