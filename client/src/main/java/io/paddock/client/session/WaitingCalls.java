package io.paddock.client.session;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Calls that wait to be sent, in the order of the calls. A lost sync is sent before them, so that they see no older data than they would have.
 *
 * <p>Owned by the I/O thread.
 */
final class WaitingCalls {

    private final Queue<Call<?>> calls = new ArrayDeque<>();

    /** These have had their turn, so all of them are older than those in {@link #calls}. */
    private final Queue<Call<?>> putBack = new PriorityQueue<>(Comparator.comparingLong(call -> call.order));

    /** Null for none. */
    private ClientRequest lostSync;

    boolean isEmpty() {
        return calls.isEmpty() && putBack.isEmpty();
    }

    void add(Call<?> call) {
        calls.add(call);
    }

    /** Returns a call whose turn has come to its place in the order. */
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

    /** Returns null if no sync was lost since the last call of this method. */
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
