package io.paddock.server.serving;

import io.paddock.server.replica.stream.Applied;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/**
 * The replica thread publishes {@link Applied} batches as a linked list, and each event loop follows that list. This class tracks the
 * loops' positions during one {@link ServingPeriod}, and unlinks the batches that all loops have passed.
 *
 * <p>Dropping the references to those batches is not enough, because a young garbage collection treats every object in the old generation
 * as live. One promoted batch would keep all later batches alive, with their requests and data, until those are promoted too.
 *
 * <p>Owned by the replica thread, except for {@link #ofNextLoop}.
 */
final class StreamCursors {
    private final AtomicReferenceArray<Applied> cursors;
    private final AtomicInteger nextLoop = new AtomicInteger();
    private Applied oldest;

    /** Every loop starts at the batch {@code first}, no matter when it starts. */
    StreamCursors(Applied first, int loops) {
        oldest = first;
        cursors = new AtomicReferenceArray<>(Collections.nCopies(loops, first).toArray(Applied[]::new));
    }

    /** Returns the callback through which a loop reports its position. Call once for each loop, on any thread. */
    Consumer<Applied> ofNextLoop() {
        int loop = nextLoop.getAndIncrement();
        return reached -> {
            cursors.setRelease(loop, reached);
            if (reached.isLarge()) {
                forgetIfPassedByAll(reached);
            }
        };
    }

    /**
     * Frees the contents of a large batch once all loops have passed it. The batch itself cannot be collected, because the cursors still
     * point to it, and the next large multi may need that memory.
     */
    private void forgetIfPassedByAll(Applied batch) {
        for (int loop = 0; loop < cursors.length(); loop++) {
            if (cursors.get(loop) != batch) {
                return;
            }
        }
        batch.forgetContents();
    }

    void unlinkPassed() {
        while (!hasCursor(oldest)) {
            oldest = oldest.unlink();
        }
    }

    private boolean hasCursor(Applied batch) {
        for (int loop = 0; loop < cursors.length(); loop++) {
            if (cursors.get(loop) == batch) {
                return true;
            }
        }
        return false;
    }
}
