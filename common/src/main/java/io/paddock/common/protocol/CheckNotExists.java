package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/** A ClickHouse Keeper operation that fails if the znode exists with this version. Wire format: path string, version int32 (-1 for any). */
public record CheckNotExists(Path path, int version) implements ClientRequest {

    public static CheckNotExists read(WireInput in) {
        return new CheckNotExists(Required.path(in), in.int32());
    }

    @Override
    public OpCode op() {
        return OpCode.CHECK_NOT_EXISTS;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(version);
    }
}
