package io.paddock.testsupport.network;

import java.time.Duration;

/** Where a member stands: all of its lines fail together. For any thread. */
final class Site {
    /** Written by its owner, read by the lines. */
    private volatile long backNanos = System.nanoTime();

    /** Nothing gets there or away for so long. Then all of it arrives, as TCP would see to. */
    void cutOff(Duration outage) {
        backNanos = System.nanoTime() + outage.toNanos();
    }

    /** Not positive while it is connected. */
    long nanosUntilBack() {
        return backNanos - System.nanoTime();
    }
}
