package io.paddock.server.replica.stream;

import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.DeferredReadLookup;
import io.paddock.server.txn.WriteRequest;
import java.util.List;

/**
 * Identifies a write that a client event loop has submitted. The replica returns this object in the {@link Answer}, so that the loop can
 * match the response to its request.
 *
 * @param loop identifies the event loop, because every loop sees all responses
 * @param request the event loop's own object for the request; the replica never inspects it
 * @param readsBefore the connection's earlier reads that were still unserved when the write was submitted, in order. They must not see the
 *     write. The event loop empties the list when it processes the response.
 */
public record ClientWrite(
        WakeFilter loop, Object request, int frameBytes, List<DeferredRead> readsBefore, DeferredReadLookup lookup)
        implements WriteRequest.Origin {

    @SuppressWarnings("ReferenceEquality") // Each loop has exactly one WakeFilter.
    public boolean comesFrom(WakeFilter eventLoop) {
        return loop == eventLoop;
    }

    /**
     * Returns the results of the reads that must not see the given write. Call under the exclusive tree lock, just before the write's
     * transaction is applied.
     */
    public static List<DeferredRead.Result> lookUpReadsBefore(WriteRequest.Origin origin) {
        return origin instanceof ClientWrite write && !write.readsBefore.isEmpty()
                ? write.lookup.lookUp(write.readsBefore)
                : List.of();
    }
}
