package io.paddock.server.storage.snapshot;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Compresses blocks of up to {@link SnappyFraming#BLOCK_BYTES} into the format that {@link SnappyDecompressor} reads. Used
 * by one thread.
 */
final class SnappyCompressor {

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int HASH_BITS = 13;
    private static final int MATCH_BYTES_MIN = Integer.BYTES;
    private static final int NEAR_BYTES_MAX = 11;
    private static final int NEAR_DISTANCE_MAX = 2047;

    /** The search step grows by 1 byte for every 32 bytes since the last match, so incompressible data is skipped quickly. */
    private static final int SKIP_SHIFT = 5;

    /** The last position of each 4-byte sequence, indexed by its hash. */
    private final char[] lastPositions = new char[1 << HASH_BITS];

    /** Large enough for the worst case: a copy saves at least 1 byte, a literal of up to 60 bytes adds 1 byte, and a longer literal adds 3. */
    private final byte[] out = new byte[SnappyFraming.BLOCK_BYTES + SnappyFraming.BLOCK_BYTES / 16];

    private int size;

    /** Returns the output buffer, which starts with the last compressed block. */
    byte[] bytes() {
        return out;
    }

    /**
     * Compresses one block, and returns the compressed length.
     *
     * @param in starts with the block, followed by at least {@link SnappyDecompressor#SLACK_BYTES} spare bytes
     */
    int pack(byte[] in, int end) {
        size = 0;
        int rest = end;
        for (; rest > 0x7f; rest >>>= 7) {
            put(rest | 0x80);
        }
        put(rest);
        Arrays.fill(lastPositions, (char) 0);
        int done = 0;
        for (int at = 1; at <= end - MATCH_BYTES_MIN; ) {
            int earlier = swapHashEntry(in, at);
            if ((int) INT.get(in, earlier) == (int) INT.get(in, at)) {
                int length = matchLength(in, earlier, at, end);
                literal(in, done, at - done);
                copy(at - earlier, length);
                at += length;
                done = at;
                swapHashEntry(in, at - 1);
            } else {
                at += 1 + ((at - done) >>> SKIP_SHIFT);
            }
        }
        literal(in, done, end - done);
        return size;
    }

    /** Records this position in the hash table, and returns the previous position with the same hash. */
    private int swapHashEntry(byte[] in, int at) {
        int slot = ((int) INT.get(in, at) * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
        int earlier = lastPositions[slot];
        lastPositions[slot] = (char) at;
        return earlier;
    }

    private static int matchLength(byte[] in, int earlier, int at, int end) {
        for (int length = MATCH_BYTES_MIN; at + length < end; length += Long.BYTES) {
            long difference = (long) LONG.get(in, earlier + length) ^ (long) LONG.get(in, at + length);
            if (difference != 0) {
                return Math.min(length + Long.numberOfTrailingZeros(difference) / Byte.SIZE, end - at);
            }
        }
        return end - at;
    }

    private void literal(byte[] in, int from, int length) {
        if (length > SnappyDecompressor.SHORT_LITERAL_BYTES_MAX) {
            tag(SnappyDecompressor.LITERAL, SnappyDecompressor.SHORT_LITERAL_BYTES_MAX + 1);
            putTwoBytes(length - 1);
        } else if (length > 0) {
            tag(SnappyDecompressor.LITERAL, length - 1);
        }
        SnappyDecompressor.move(in, from, out, size, length);
        size += length;
    }

    private void copy(int distance, int length) {
        if (length <= NEAR_BYTES_MAX && distance <= NEAR_DISTANCE_MAX) {
            tag(SnappyDecompressor.NEAR_COPY, ((distance >>> Byte.SIZE) << 3) | (length - MATCH_BYTES_MIN));
            put(distance);
            return;
        }
        for (int left = length; left > 0; left -= SnappyDecompressor.COPY_BYTES_MAX) {
            tag(SnappyDecompressor.COPY, Math.min(left, SnappyDecompressor.COPY_BYTES_MAX) - 1);
            putTwoBytes(distance);
        }
    }

    private void tag(int kind, int sixBits) {
        put((sixBits << 2) | kind);
    }

    private void putTwoBytes(int value) {
        put(value);
        put(value >>> Byte.SIZE);
    }

    private void put(int value) {
        out[size++] = (byte) value;
    }
}
