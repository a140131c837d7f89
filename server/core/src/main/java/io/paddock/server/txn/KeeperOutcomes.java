package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.RemoveRecursive;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the results of ClickHouse Keeper's write operations. {@link KeeperWrites} translates one such operation into one or more ZooKeeper
 * operations of a single transaction. This class reverses that translation on the server that the client is connected to, so that each
 * operation has exactly one outcome.
 */
public final class KeeperOutcomes {

    private KeeperOutcomes() {}

    /**
     * Returns the outcome of a request other than a multi, given only its type. If the leader does not support the operation, this server
     * sends it a request that fails with MarshallingError instead. So that error is reported as Unimplemented.
     */
    public static Outcome ofType(OpCode type, Outcome outcome) {
        if (!type.isKeeperExtension()) {
            return outcome;
        } else if (outcome.err() == ErrorCode.MARSHALLING_ERROR.code()) {
            return Outcome.failed(ErrorCode.UNIMPLEMENTED.code());
        }
        List<Outcome> parts = outcome.parts();
        return parts == null || parts.isEmpty() ? outcome : parts.get(parts.size() - 1);
    }

    /**
     * Returns an outcome with one part per operation of the request. An operation that changed nothing was logged as a check, and gets the
     * outcome of that check. The request may be null.
     */
    public static Outcome perOperation(ClientRequest request, Txn txn, Outcome outcome) {
        if (!(txn instanceof Txn.Multi elements) || request == null || !request.usesKeeperExtension()) {
            return outcome;
        }
        List<Outcome> all = outcome.parts();
        if (!(request instanceof Multi multi)) {
            return all.get(all.size() - 1);
        } else if (all.size() == multi.ops().size()) {
            return outcome;
        }
        List<Outcome> parts = new ArrayList<>();
        int at = 0;
        for (ClientRequest op : multi.ops()) {
            while (op instanceof RemoveRecursive
                    && elements.parts().get(at) instanceof Txn.Delete delete
                    && !delete.path().equals(op.path())) {
                at++;
            }
            parts.add(all.get(at++));
        }
        return new Outcome(OpCode.MULTI, 0, null, null, parts);
    }
}
