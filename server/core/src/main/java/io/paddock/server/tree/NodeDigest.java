package io.paddock.server.tree;

import io.paddock.common.Path;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * The digest of one znode (storage, section 7.1): CRC-32 over path, data and 60 bytes of stat. A CRC is linear: the bits
 * that change in the stat alone say which bits of the digest do. So a znode is digested anew only when it gets new data.
 */
public final class NodeDigest {

    private static final byte[] LEFT_OUT = "/zookeeper/".getBytes(StandardCharsets.US_ASCII);

    // Bytes of the stat that are digested behind a field.
    private static final int BEHIND_CZXID = 52;
    private static final int BEHIND_MZXID = 44;
    private static final int BEHIND_PZXID = 36;
    private static final int BEHIND_CTIME = 28;
    private static final int BEHIND_MTIME = 20;
    private static final int BEHIND_VERSION = 16;
    private static final int BEHIND_CVERSION = 12;
    private static final int BEHIND_AVERSION = 8;

    /** {@code TABLE[256 * k + b]}: the effect of byte b on the CRC after k more bytes. */
    private static final int[] TABLE = table();

    private NodeDigest() {}

    /** True for znodes below {@code /zookeeper/}: their digest is 0, since peers may differ in them. */
    public static boolean isLeftOut(Path path) {
        return isLeftOut(path.utf8());
    }

    static boolean isLeftOut(byte[] path) {
        return isLeftOut(path, 0, path.length);
    }

    public static boolean isLeftOut(byte[] in, int path, int pathLength) {
        return pathLength >= LEFT_OUT.length
                && in[path + 1] == LEFT_OUT[1]
                && Arrays.equals(in, path, path + LEFT_OUT.length, LEFT_OUT, 0, LEFT_OUT.length);
    }

    /** The CRC of path and data; the root counts as the empty path. The data may be null. */
    public static int prefix(byte[] path, byte[] data) {
        int pathLength = path.length == 1 ? 0 : path.length;
        return prefix(path, 0, pathLength, data, 0, data == null ? 0 : data.length);
    }

    static int prefix(byte[] in, int path, int pathLength, byte[] data, int dataFrom, int dataLength) {
        CRC32 crc = new CRC32();
        crc.update(in, path, pathLength);
        if (dataLength > 0) {
            crc.update(data, dataFrom, dataLength);
        }
        return (int) crc.getValue();
    }

    /** The digest of a znode that is not {@link #isLeftOut left out}, as an unsigned 32-bit number. All fields as persisted. */
    public static long of(
            int prefixCrc,
            long czxid,
            long mzxid,
            long pzxid,
            long ctime,
            long mtime,
            int version,
            int cversion,
            int aversion,
            long owner) {
        // What the CRC has so far acts as if it were the next four bytes.
        long first = czxid ^ (long) Integer.reverseBytes(~prefixCrc) << Integer.SIZE;
        int crc = flipped(first, BEHIND_CZXID)
                ^ flipped(mzxid, BEHIND_MZXID)
                ^ flipped(ctime, BEHIND_CTIME)
                ^ flipped(mtime, BEHIND_MTIME)
                ^ flipped(Integer.toUnsignedLong(version), BEHIND_VERSION)
                ^ ofFamilyChange(cversion, pzxid)
                ^ ofAversionChange(aversion)
                ^ flipped(owner, 0);
        return Integer.toUnsignedLong(~crc);
    }

    /** The bits of a digest that flip if those of cversion and pzxid do. */
    public static int ofFamilyChange(int cversionBits, long pzxidBits) {
        return flipped(Integer.toUnsignedLong(cversionBits), BEHIND_CVERSION) ^ flipped(pzxidBits, BEHIND_PZXID);
    }

    /** The bits of a digest that flip if those of the aversion do. */
    public static int ofAversionChange(int aversionBits) {
        return flipped(Integer.toUnsignedLong(aversionBits), BEHIND_AVERSION);
    }

    private static int flipped(long bits, int bytesBehind) {
        int flipped = 0;
        int row = 256 * bytesBehind;
        for (long left = bits; left != 0; left >>>= 8, row += 256) {
            flipped ^= TABLE[row + ((int) left & 0xFF)];
        }
        return flipped;
    }

    private static int[] table() {
        int[] table = new int[StatPersisted.BYTES * 256];
        for (int b = 0; b < 256; b++) {
            int crc = b;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc >>> 1) ^ ((crc & 1) * 0xEDB88320);
            }
            table[b] = crc;
        }
        for (int i = 256; i < table.length; i++) {
            int shorter = table[i - 256];
            table[i] = (shorter >>> 8) ^ table[shorter & 0xFF];
        }
        return table;
    }
}
