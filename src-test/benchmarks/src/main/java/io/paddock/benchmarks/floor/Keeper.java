package io.paddock.benchmarks.floor;

/** What is done with writes before they are answered. Called on the loop. */
@FunctionalInterface
interface Keeper {

    /** Takes frames, each behind its length. Runs {@code kept} on the loop, in the order of the calls. */
    void keep(byte[] writes, Runnable kept);
}
