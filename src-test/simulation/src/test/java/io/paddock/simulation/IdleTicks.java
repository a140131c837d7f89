package io.paddock.simulation;

import io.paddock.server.replica.ReplicaDriver;

/**
 * The ticks that an idle server declares needless. With an odd seed, the server sleeps through them, as in production. With an even seed,
 * it runs them all, and none may send a message, propose a transaction, change the role or find the server cut off (L8).
 */
final class IdleTicks {

    private final ReplicaDriver driver;
    private final boolean areSkipped;

    /** On the server's clock. */
    private long idleUntilMs = Long.MIN_VALUE;

    private boolean isStepNeedless;

    IdleTicks(ReplicaDriver driver, boolean areSkipped) {
        this.driver = driver;
        this.areSkipped = areSkipped;
    }

    static boolean areSkippedWith(long seed) {
        return seed % 2 != 0;
    }

    /** Returns when the next step is due without an input, on the server's clock. */
    long dueMs() {
        return areSkipped ? idleUntilMs : driver.nextTickMs();
    }

    boolean isAsleep(long localMs) {
        return areSkipped && localMs < idleUntilMs;
    }

    void beforeStep(boolean hasInputs, long localMs) {
        isStepNeedless = !hasInputs && localMs < idleUntilMs && localMs >= driver.nextTickMs();
    }

    void afterStep(long localMs) {
        if (areSkipped) {
            idleUntilMs = driver.planSleep(localMs);
        } else if (!isStepNeedless) {
            idleUntilMs = driver.idleUntilMs();
        }
        isStepNeedless = false;
    }

    /** Call for each effect of a step that another server or a client can notice. */
    void onEffect(SimPeer peer, Object effect) {
        if (isStepNeedless) {
            throw new Broken("L8", peer + " is idle until " + idleUntilMs + ", but a tick has caused " + effect);
        }
    }
}
