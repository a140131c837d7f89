package io.paddock.server.txn;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces create2 with create inside a multi (decision 0039). ZooKeeper before 3.7.2 and 3.8.2 stops applying a multi at a create2
 * element. A create has the same effect, and the two differ only in the response.
 */
public final class PlainCreates {

    private PlainCreates() {}

    /**
     * Returns the multi with each create2 replaced by a create. Returns the request itself, which may be null, if it is not a multi with a
     * create2.
     */
    public static ClientRequest of(ClientRequest request) {
        if (!(request instanceof Multi multi) || !hasCreate2(multi)) {
            return request;
        }
        List<ClientRequest> ops = new ArrayList<>(multi.ops());
        ops.replaceAll(op -> op instanceof Create create && create.op() == OpCode.CREATE2
                ? new Create(OpCode.CREATE, create.path(), create.data(), create.acl(), create.flags(), 0)
                : op);
        return new Multi(ops);
    }

    /**
     * Reverses {@link #of} for the response. {@code request} is the client's original request, and the outcome has one part for each of its
     * operations.
     */
    public static Outcome asRequested(ClientRequest request, Outcome outcome) {
        if (!(request instanceof Multi multi) || outcome.parts() == null || !hasCreate2(multi)) {
            return outcome;
        }
        List<Outcome> parts = new ArrayList<>(outcome.parts());
        for (int i = 0; i < parts.size() && i < multi.ops().size(); i++) {
            if (multi.ops().get(i).op() == OpCode.CREATE2) {
                parts.set(i, asCreate2(parts.get(i)));
            }
        }
        return withParts(outcome, parts);
    }

    /** Like {@link #asRequested}, for when the request is unknown. Every create in a multi gets its stat. */
    public static Outcome withStats(Outcome outcome) {
        return outcome.parts() == null
                ? outcome
                : withParts(
                        outcome,
                        outcome.parts().stream().map(PlainCreates::asCreate2).toList());
    }

    private static boolean hasCreate2(Multi multi) {
        for (ClientRequest op : multi.ops()) {
            if (op.op() == OpCode.CREATE2) {
                return true;
            }
        }
        return false;
    }

    private static Outcome asCreate2(Outcome part) {
        return part.type() == OpCode.CREATE
                ? new Outcome(OpCode.CREATE2, part.err(), part.path(), part.stat(), null)
                : part;
    }

    private static Outcome withParts(Outcome multi, List<Outcome> parts) {
        return new Outcome(multi.type(), multi.err(), null, null, parts);
    }
}
