package io.paddock.server.tree;

import io.paddock.common.wire.WireOutput;
import java.util.Arrays;

/**
 * The data of a znode, as a range of an array that is not copied.
 *
 * @param in null if the data is null; the length is then 0
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Slice(byte[] in, int from, int length) {
    /** Returns a slice of the whole array, which may be null. */
    public static Slice of(byte[] data) {
        return new Slice(data, 0, data == null ? 0 : data.length);
    }

    /** Returns the array itself if the slice covers all of it, or else a copy of the range. Returns null if the data is null. */
    public byte[] toArray() {
        return in == null || length == in.length ? in : Arrays.copyOfRange(in, from, from + length);
    }

    /** Writes the data as a length-prefixed buffer. */
    public void write(WireOutput out) {
        if (in == null) {
            out.buffer(null);
        } else {
            out.buffer(in, from, length);
        }
    }
}
