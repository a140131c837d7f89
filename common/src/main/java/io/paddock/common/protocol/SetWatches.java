package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;

/**
 * Set the watches of a session again after a reconnect: relativeZxid int64, then the paths with data, exist and child
 * watches as vectors, and for {@link OpCode#SET_WATCHES2} also those with persistent and recursive watches.
 *
 * <p>Our clients add int32 {@value #OURS} and int64 changesSince to the latter, which servers of other makes pass over. Ours then tell the
 * lasting watches all that has happened behind that zxid, if they still know it, and add to the reply int32 1, or 0 if they do not.
 *
 * @param changesSince -1 for a client that does not ask
 */
public record SetWatches(
        OpCode op,
        long relativeZxid,
        List<Path> data,
        List<Path> exist,
        List<Path> child,
        List<Path> persistent,
        List<Path> recursive,
        long changesSince)
        implements ClientRequest {

    private static final int OURS = 0x5041_4431;

    /** Of a client that does not ask what has happened. */
    public SetWatches(
            OpCode op,
            long relativeZxid,
            List<Path> data,
            List<Path> exist,
            List<Path> child,
            List<Path> persistent,
            List<Path> recursive) {
        this(op, relativeZxid, data, exist, child, persistent, recursive, -1);
    }

    public SetWatches {
        if (op != OpCode.SET_WATCHES && op != OpCode.SET_WATCHES2) {
            throw new IllegalArgumentException(op + " sets no watches");
        }
        if (op == OpCode.SET_WATCHES && !(persistent.isEmpty() && recursive.isEmpty())) {
            throw new IllegalArgumentException(op + " does not carry persistent watches");
        }
    }

    public static SetWatches read(OpCode op, WireInput in) {
        boolean five = op == OpCode.SET_WATCHES2;
        return new SetWatches(
                op,
                in.int64(),
                EncodedPaths.read(in),
                EncodedPaths.read(in),
                EncodedPaths.read(in),
                five ? EncodedPaths.read(in) : List.of(),
                five ? EncodedPaths.read(in) : List.of(),
                five && in.remaining() >= Integer.BYTES + Long.BYTES && in.int32() == OURS ? in.int64() : -1);
    }

    @Override
    public void write(WireOutput out) {
        out.int64(relativeZxid);
        writePaths(data, out);
        writePaths(exist, out);
        writePaths(child, out);
        if (op == OpCode.SET_WATCHES2) {
            writePaths(persistent, out);
            writePaths(recursive, out);
            if (changesSince >= 0) {
                out.int32(OURS).int64(changesSince);
            }
        }
    }

    private static void writePaths(List<Path> paths, WireOutput out) {
        out.vector(paths, (path, to) -> to.path(path));
    }
}
