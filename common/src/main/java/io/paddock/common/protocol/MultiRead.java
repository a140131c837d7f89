package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;

/**
 * Several reads as one: each operation behind a {@link MultiHeader}, then a closing header. The list may be empty.
 *
 * <p>ZooKeeper's dialect has only {@link GetData} and {@link GetChildren}, and ignores their watches. Keeper's dialect adds {@link Exists}, {@link
 * GetChildren2} and Keeper's lists. It sets watches, and a failed part of its response has no body.
 *
 * @param keeperDialect not on the wire: it follows from the operations, or from what the connection has read before
 */
public record MultiRead(List<ClientRequest> ops, boolean keeperDialect) implements ClientRequest {

    public MultiRead {
        for (ClientRequest op : ops) {
            if (!mayContain(op.op())) {
                throw new IllegalArgumentException("a multiRead cannot contain " + op.op());
            }
            keeperDialect |= op.op() != OpCode.GET_DATA && op.op() != OpCode.GET_CHILDREN;
        }
    }

    public MultiRead(List<ClientRequest> ops) {
        this(ops, false);
    }

    public static MultiRead read(WireInput in) {
        return new MultiRead(OperationList.read(in, (header, op) -> {
            if (!mayContain(op)) {
                throw new MalformedRecord("a multiRead cannot contain " + op);
            }
            return ClientRequest.read(op, in);
        }));
    }

    /** In either dialect. */
    public static boolean mayContain(OpCode op) {
        return op.batch() == OpCode.Batch.MULTI_READ || op == OpCode.EXISTS || op == OpCode.GET_CHILDREN2;
    }

    @Override
    public OpCode op() {
        return OpCode.MULTI_READ;
    }

    @Override
    public boolean usesKeeperExtension() {
        return keeperDialect;
    }

    @Override
    public void write(WireOutput out) {
        OperationList.write(ops, out);
    }
}
