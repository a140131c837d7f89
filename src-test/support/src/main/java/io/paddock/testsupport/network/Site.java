package io.paddock.testsupport.network;

import java.time.Duration;

/** The network location of one server. All relays to and from that server fail together. Usable by any thread. */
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
