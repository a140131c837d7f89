package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * Deletes a znode and its descendants atomically, or fails with NotEmpty if their number exceeds the limit. Wire format: path string, limit
 * uint32.
 */
public record RemoveRecursive(Path path, int limit) implements ClientRequest {

    public static RemoveRecursive read(WireInput in) {
        return new RemoveRecursive(Required.path(in), in.int32());
    }

    @Override
    public OpCode op() {
        return OpCode.REMOVE_RECURSIVE;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(limit);
    }
}
