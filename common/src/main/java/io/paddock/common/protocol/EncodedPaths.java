package io.paddock.common.protocol;

import io.paddock.common.Path;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * A vector of paths that stays encoded, and decodes each path on access. When many clients reconnect, millions of paths
 * wait to be processed. If they were separate objects, each garbage collection would copy them again. Immutable.
 */
final class EncodedPaths extends AbstractList<Path> implements RandomAccess {

    private final byte[] bytes;

    /** The offset of each path's length field, followed by the end offset of the last path. */
    private final int[] starts;

    private EncodedPaths(byte[] bytes, int[] starts) {
        this.bytes = bytes;
        this.starts = starts;
    }

    /** Reads the same format as {@link Required#paths}, but leaves the paths encoded. */
    static List<Path> read(WireInput in) {
        WireInput ahead = in.copy();
        int count = ahead.int32();
        if (count <= 0 || count > ahead.remaining() / Integer.BYTES) {
            return Required.paths(in);
        }
        int first = ahead.position();
        int[] starts = new int[count + 1];
        for (int i = 1; i <= count; i++) {
            if (ahead.skipBuffer() < 0) {
                throw new MalformedRecord("a path is null");
            }
            starts[i] = ahead.position() - first;
        }
        in.skip(Integer.BYTES);
        byte[] bytes = in.copyOfNext(starts[count]);
        in.skip(bytes.length);
        return new EncodedPaths(bytes, starts);
    }

    @Override
    public Path get(int index) {
        return Path.ofUtf8(Arrays.copyOfRange(bytes, starts[index] + Integer.BYTES, starts[index + 1]));
    }

    @Override
    public int size() {
        return starts.length - 1;
    }
}
