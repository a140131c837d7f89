package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;

/**
 * Several reads in one request. Each operation follows a {@link MultiHeader}, and a closing header ends the list. The list may be empty.
 *
 * <p>ZooKeeper's dialect has only {@link GetData} and {@link GetChildren}, and ignores their watches. ClickHouse Keeper's dialect adds
 * {@link Exists}, {@link GetChildren2} and Keeper's list operations. In that dialect, the operations set their watches, and the result of a
 * failed operation has no body.
 *
 * @param keeperDialect true for ClickHouse Keeper's dialect. The flag is not serialized: the server derives it from the operations, or from
 *     the connection's earlier reads (see {@link KeeperFeature#FLAGS_PATH}).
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

    /** True if at least one of the two dialects allows the operation. */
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
