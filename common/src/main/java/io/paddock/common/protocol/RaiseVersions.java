package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * A Paddock operation that raises the sequence counter and the data version of a znode, and never lowers them. A restore uses it, so that a
 * restored znode does not reuse numbers that clients have already seen. Wire format: path string, nextSequence int32, dataVersion int32.
 *
 * <p>A request in which both numbers are 0 needs no znode and no permission, so a client can use it to test whether the leader supports the
 * operation.
 *
 * @param nextSequence the lowest number that the next sequential child may get
 */
public record RaiseVersions(Path path, int nextSequence, int dataVersion) implements ClientRequest {

    /** The highest number that a client may request. A single request must not bring a counter close to overflow. */
    public static final int NUMBER_MAX = 2_000_000_000;

    /** Like {@link GetChildrenPage#PROBE}, but for this operation. It does not test whether the server's leader supports the operation. */
    public static final Path PROBE = Path.of("/zookeeper//raise-versions");

    public static RaiseVersions read(WireInput in) {
        return new RaiseVersions(Required.path(in), in.int32(), in.int32());
    }

    /** Returns the low 31 bits of the sequence counter. {@code cversion} counts creations and deletions, and {@code numChildren} is their difference. */
    public static int nextSequenceOf(Stat stat) {
        return (stat.cversion() + stat.numChildren()) >>> 1;
    }

    /** Compares two counters as unsigned numbers. A negative counter has overflowed, so it is above all positive counters. */
    public static boolean isAbove(int number, int other) {
        return Integer.compareUnsigned(number, other) > 0;
    }

    @Override
    public OpCode op() {
        return OpCode.RAISE_VERSIONS;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(nextSequence).int32(dataVersion);
    }
}
