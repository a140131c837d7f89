package io.paddock.server.replica.stream;

import io.paddock.server.read.DeferredRead;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteRequest;
import java.util.List;

/**
 * The result of a write or sync.
 *
 * @param zxid the zxid of the request's transaction
 * @param outcome null if the session has moved to another connection; the event loop then closes this connection without a response
 * @param readsBefore the results of earlier reads of the same connection ({@link DeferredRead}), which the replica looked up before it
 *     applied the write. Only the event loop that submitted the write uses this list, and that loop empties it.
 */
public record Answer(WriteRequest.Origin origin, long zxid, Outcome outcome, List<DeferredRead.Result> readsBefore) {

    public Answer(WriteRequest.Origin origin, long zxid, Outcome outcome) {
        this(origin, zxid, outcome, List.of());
    }
}
