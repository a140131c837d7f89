package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * A delete that also succeeds, without a change, if the znode is missing, has children or has another version. Wire format: path string,
 * version int32.
 */
public record TryRemove(Path path, int version) implements ClientRequest {

    public static TryRemove read(WireInput in) {
        return new TryRemove(Required.path(in), in.int32());
    }

    @Override
    public OpCode op() {
        return OpCode.TRY_REMOVE;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(version);
    }
}
