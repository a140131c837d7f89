package io.paddock.server.storage.snapshot;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Decompresses blocks of raw Snappy data. A block starts with its uncompressed length, in groups of 7 bits with the
 * lowest group first. Elements follow. The low 2 bits of an element's first byte give its type:
 *
 * <ul>
 *   <li>0: a literal. The other 6 bits are its length minus 1. The values 60 to 63 mean that this number follows in 1
 *       to 4 bytes.
 *   <li>1: a copy of earlier output. 3 bits are its length minus 4. The other 3 bits and the next byte are its
 *       distance.
 *   <li>2, 3: also a copy. 6 bits are its length minus 1, and its distance follows in 2 or 4 bytes.
 * </ul>
 *
 * <p>Numbers are little-endian. A copy that is longer than its distance repeats its bytes. Used by one thread.
 */
final class SnappyDecompressor {

    static final int LITERAL = 0;
    static final int NEAR_COPY = 1;
    static final int COPY = 2;
    static final int SHORT_LITERAL_BYTES_MAX = 60;
    static final int COPY_BYTES_MAX = 64;

    /** The spare bytes that both arrays need after their content. Most elements are shorter than this, and are copied as two longs. */
    static final int SLACK_BYTES = 2 * Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A bound on the expansion ratio: 3 input bytes produce at most 64 output bytes. */
    private static final int GROWTH_MAX = 22;

    private static final int LENGTH_BYTES_MAX = 5;

    private final int bytesMax;
    private byte[] out = new byte[SnappyFraming.BLOCK_BYTES + SLACK_BYTES];

    /** @param bytesMax a block that declares a larger uncompressed length is corrupt */
    SnappyDecompressor(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the output buffer, which starts with the last decompressed block. */
    byte[] bytes() {
        return out;
    }

    /**
     * Decompresses one block, and returns the uncompressed length.
     *
     * @param in starts with the block, followed by at least {@link #SLACK_BYTES} spare bytes
     */
    int unpack(byte[] in, int end) throws IOException {
        long size = 0;
        int at = 0;
        do {
            require(at < Math.min(end, LENGTH_BYTES_MAX), "its length field is not terminated");
            size |= (in[at] & 0x7fL) << (7 * at);
        } while (in[at++] < 0);
        require(size <= Math.min(bytesMax, (long) GROWTH_MAX * end), "its declared length is too large");
        if (size + SLACK_BYTES > out.length) {
            out = new byte[(int) size + SLACK_BYTES];
        }
        decompressElements(in, at, end, out, (int) size);
        return (int) size;
    }

    private static void decompressElements(byte[] in, int from, int end, byte[] out, int size) throws IOException {
        int done = 0;
        int at = from;
        while (at < end) {
            int tag = in[at++] & 0xff;
            long next = (long) LONG.get(in, at);
            long length = (tag >>> 2) + 1L;
            if ((tag & 3) == LITERAL) {
                if (length > SHORT_LITERAL_BYTES_MAX) {
                    int count = (int) length - SHORT_LITERAL_BYTES_MAX;
                    length = low(next, count) + 1;
                    at += count;
                }
                require(length <= end - at && length <= size - done, "a literal does not fit");
                move(in, at, out, done, (int) length);
                at += (int) length;
            } else {
                int count = 1 << ((tag & 3) - 1);
                long distance = low(next, count);
                if ((tag & 3) == NEAR_COPY) {
                    distance |= (tag >>> 5) << Byte.SIZE;
                    length = ((tag >>> 2) & 7) + 4L;
                }
                at += count;
                require(at <= end && distance > 0 && distance <= done && length <= size - done, "a copy does not fit");
                repeat(out, done, (int) distance, (int) length);
            }
            done += (int) length;
        }
        require(done == size, "it is shorter than its declared length");
    }

    private static long low(long value, int bytes) {
        return value & (-1L >>> (Long.SIZE - Byte.SIZE * bytes));
    }

    /** Copies earlier output, which may overlap the target. The copied bytes extend the pattern, so it doubles in each iteration. */
    private static void repeat(byte[] out, int at, int distance, int length) {
        for (int done = 0; done < length; ) {
            int count = Math.min(distance + done, length - done);
            move(out, at - distance, out, at + done, count);
            done += count;
        }
    }

    /** Copies bytes. Writes at least {@link #SLACK_BYTES} bytes, even if {@code count} is smaller. */
    static void move(byte[] in, int from, byte[] out, int to, int count) {
        if (count <= SLACK_BYTES) {
            long first = (long) LONG.get(in, from);
            long second = (long) LONG.get(in, from + Long.BYTES);
            LONG.set(out, to, first);
            LONG.set(out, to + Long.BYTES, second);
        } else {
            System.arraycopy(in, from, out, to, count);
        }
    }

    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException("a Snappy chunk is corrupt: " + problem);
        }
    }
}
