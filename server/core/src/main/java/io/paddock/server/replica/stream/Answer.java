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
 * @param readsBefore the results of the deferred reads that the replica looked up before it applied the write; only the write's event loop
 *     reads the list, and empties it
 */
public record Answer(WriteRequest.Origin origin, long zxid, Outcome outcome, List<DeferredRead.Result> readsBefore) {

    public Answer(WriteRequest.Origin origin, long zxid, Outcome outcome) {
        this(origin, zxid, outcome, List.of());
    }
}
