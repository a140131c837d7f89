package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * A ClickHouse Keeper operation that lists the children of one kind: all, ephemeral or non-ephemeral. Wire format: path string, watch
 * boolean, kind int8. {@link OpCode#LIST_WITH_DATA} adds withStat boolean and withData boolean.
 *
 * @param kind the value that the client sent; the server rejects an unknown kind
 */
public record FilteredList(OpCode op, Path path, boolean watch, byte kind, boolean withStat, boolean withData)
        implements ClientRequest {

    public static final byte ALL = 0;
    public static final byte NOT_EPHEMERAL = 1;
    public static final byte EPHEMERAL = 2;

    public FilteredList {
        if (op != OpCode.LIST_WITH_DATA && (op != OpCode.FILTERED_LIST || withStat || withData)) {
            throw new IllegalArgumentException(op + " does not have these fields");
        }
    }

    public static FilteredList read(OpCode op, WireInput in) {
        boolean extended = op == OpCode.LIST_WITH_DATA;
        return new FilteredList(
                op, Required.path(in), in.bool(), in.int8(), extended && in.bool(), extended && in.bool());
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).bool(watch).int8(kind);
        if (op == OpCode.LIST_WITH_DATA) {
            out.bool(withStat).bool(withData);
        }
    }
}
