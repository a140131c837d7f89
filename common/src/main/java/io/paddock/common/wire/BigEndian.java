package io.paddock.common.wire;

/**
 * Reads and writes big-endian numbers in byte arrays, for code that runs mostly during startup. A {@code VarHandle} access is a single
 * instruction once the JIT compiler (C2) has optimized it, but takes 10 method calls until then. These methods need only a few shifts, even
 * before they are optimized.
 */
public final class BigEndian {
    private BigEndian() {}

    public static int int32(byte[] in, int at) {
        return in[at] << 24 | (in[at + 1] & 0xFF) << 16 | (in[at + 2] & 0xFF) << 8 | (in[at + 3] & 0xFF);
    }

    public static long int64(byte[] in, int at) {
        return (long) in[at] << 56
                | (in[at + 1] & 0xFFL) << 48
                | (in[at + 2] & 0xFFL) << 40
                | (in[at + 3] & 0xFFL) << 32
                | (in[at + 4] & 0xFFL) << 24
                | (in[at + 5] & 0xFFL) << 16
                | (in[at + 6] & 0xFFL) << 8
                | (in[at + 7] & 0xFFL);
    }

    public static void setInt32(byte[] out, int at, int value) {
        out[at] = (byte) (value >>> 24);
        out[at + 1] = (byte) (value >>> 16);
        out[at + 2] = (byte) (value >>> 8);
        out[at + 3] = (byte) value;
    }

    public static void setInt64(byte[] out, int at, long value) {
        out[at + 7] = (byte) value;
        out[at + 6] = (byte) (value >>> 8);
        out[at + 5] = (byte) (value >>> 16);
        out[at + 4] = (byte) (value >>> 24);
        out[at + 3] = (byte) (value >>> 32);
        out[at + 2] = (byte) (value >>> 40);
        out[at + 1] = (byte) (value >>> 48);
        out[at] = (byte) (value >>> 56);
    }
}
