package io.paddock.server.replica;

/** Tells by the time between two ticks whether the process has stood still: nobody could be heard then. Owned by the replica thread. */
final class Ticks {

    private final int tickMs;
    private long lastMs;

    Ticks(int tickMs, long nowMs) {
        this.tickMs = tickMs;
        this.lastMs = nowMs;
    }

    /** To be called at each tick. They come many times in a {@code tickMs}. */
    boolean stoodStill(long nowMs) {
        boolean late = nowMs - lastMs > tickMs;
        lastMs = nowMs;
        return late;
    }

    long lastMs() {
        return lastMs;
    }
}
