package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/** Requests the paths of up to {@code limit} readable descendants, in breadth-first order. Wire format: path string, limit uint32. */
public record ListRecursive(Path path, int limit) implements ClientRequest {

    public static ListRecursive read(WireInput in) {
        return new ListRecursive(Required.path(in), in.int32());
    }

    @Override
    public OpCode op() {
        return OpCode.LIST_RECURSIVE;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(limit);
    }
}
