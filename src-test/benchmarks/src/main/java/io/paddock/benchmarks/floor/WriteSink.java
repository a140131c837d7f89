package io.paddock.benchmarks.floor;

/** Processes writes before the server responds to them. Called on the event loop. */
@FunctionalInterface
interface WriteSink {

    /** Takes frames, each behind its length. Runs {@code kept} on the loop, in the order of the calls. */
    void keep(byte[] writes, Runnable kept);
}
