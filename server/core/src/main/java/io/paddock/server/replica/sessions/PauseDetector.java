package io.paddock.server.replica.sessions;

/**
 * Detects a pause of this process from the time between two ticks. The server cannot receive heartbeats during a pause.
 * Owned by the replica thread.
 */
public final class PauseDetector {

    private final int tickMs;
    private long lastMs;

    public PauseDetector(int tickMs, long nowMs) {
        this.tickMs = tickMs;
        this.lastMs = nowMs;
    }

    /** To be called at each tick. They come many times in a {@code tickMs}. Answers for how long it has stood still; 0 if it has not. */
    public long pauseMs(long nowMs) {
        long sinceMs = nowMs - lastMs;
        lastMs = nowMs;
        return sinceMs > tickMs ? sinceMs : 0;
    }

    public long lastMs() {
        return lastMs;
    }
}
