package io.paddock.client.session;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The queue of requests ({@link Call}s) that wait to be sent, in the order in which they were submitted. It also remembers a sync request
 * that got no response. That sync is sent again before the waiting requests, so that they do not read older data than the sync would have
 * guaranteed.
 *
 * <p>Owned by the I/O thread.
 */
final class WaitingCalls {

    private final Queue<Call<?>> calls = new ArrayDeque<>();

    /** Calls that were dequeued once and then put back. All of them are older than the calls in {@link #calls}. */
    private final Queue<Call<?>> putBack = new PriorityQueue<>(Comparator.comparingLong(call -> call.order));

    /** The latest sync that got no response, or null. */
    private ClientRequest lostSync;

    boolean isEmpty() {
        return calls.isEmpty() && putBack.isEmpty();
    }

    void add(Call<?> call) {
        calls.add(call);
    }

    /** Puts a dequeued call back at its original position in the order. */
    void putBack(Call<?> call) {
        putBack.add(call);
    }

    Call<?> remove() {
        return oldest().remove();
    }

    private Queue<Call<?>> oldest() {
        return putBack.isEmpty() ? calls : putBack;
    }

    void noteLost(Call<?> call) {
        if (call.op() == OpCode.SYNC) {
            lostSync = call.request();
        }
    }

    /** Returns and clears the latest sync that got no response. Returns null if there is none. */
    ClientRequest takeLostSync() {
        ClientRequest sync = lostSync;
        lostSync = null;
        return sync;
    }

    boolean hasOverdue(long nowMs) {
        return !isEmpty() && nowMs > oldest().element().waitUntilMs;
    }

    void failOldest(ErrorCode error, String why) {
        Call<?> call = remove();
        noteLost(call);
        if (call.wasLost) {
            call.settleUnknown(error, why);
        } else {
            call.settleUnsent(error, why);
        }
    }
}
