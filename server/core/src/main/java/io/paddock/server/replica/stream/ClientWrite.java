package io.paddock.server.replica.stream;

import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.DeferredReadLookup;
import io.paddock.server.txn.WriteRequest;
import java.util.List;

/**
 * The origin of a write that an event loop has submitted. The replica returns it in the {@link Answer}.
 *
 * @param loop identifies the event loop, because every loop sees all responses
 * @param request belongs to the event loop; the replica never inspects it
 * @param readsBefore the requests that this write has overtaken, in order; the event loop empties the list when it processes the response
 */
public record ClientWrite(
        WakeFilter loop, Object request, int frameBytes, List<DeferredRead> readsBefore, DeferredReadLookup lookup)
        implements WriteRequest.Origin {

    @SuppressWarnings("ReferenceEquality") // The filter is the loop's identity.
    public boolean comesFrom(WakeFilter eventLoop) {
        return loop == eventLoop;
    }

    /** Call under the exclusive tree lock, just before the transaction of that origin is applied. */
    public static List<DeferredRead.Result> lookUpReadsBefore(WriteRequest.Origin origin) {
        return origin instanceof ClientWrite write && !write.readsBefore.isEmpty()
                ? write.lookup.lookUp(write.readsBefore)
                : List.of();
    }
}
