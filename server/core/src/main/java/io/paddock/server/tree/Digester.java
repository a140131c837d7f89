package io.paddock.server.tree;

import io.paddock.common.wire.BigEndian;
import java.util.zip.CRC32;

/**
 * Computes the {@link NodeDigest} of one znode at a time. Java's CRC processes both ends of each range byte by byte,
 * which takes longer than copying a small znode. So this class copies the parts of a small znode into one array, and
 * checksums a single range.
 *
 * <p>Owned by the thread that changes the tree.
 */
final class Digester {

    /**
     * If path and data together are longer than this, they are checksummed in place. This size plus the stat is a multiple of 8, which
     * minimizes the bytes that the CRC processes one by one.
     */
    static final int JOINED_BYTES_MAX = 1020;

    /**
     * The offset of the pzxid in the digest's input. The pzxid is the third stat field there, but the last field in a snapshot. So the
     * fields that follow it in the digest's input are shifted by 8 bytes.
     */
    private static final int PZXID = StatPersisted.CTIME;

    private static final int SHIFT_AFTER_PZXID = Long.BYTES;

    private final CRC32 crc = new CRC32();

    /** The stat is at the end of this array, directly preceded by the path and the data. */
    private final byte[] joined = new byte[JOINED_BYTES_MAX + StatPersisted.BYTES];

    /** Sets the stat for the next digest from an encoded {@link StatPersisted}. */
    void stat(byte[] in, int from) {
        System.arraycopy(in, from, joined, JOINED_BYTES_MAX, PZXID);
        System.arraycopy(in, from + StatPersisted.PZXID, joined, JOINED_BYTES_MAX + PZXID, Long.BYTES);
        System.arraycopy(
                in, from + PZXID, joined, JOINED_BYTES_MAX + PZXID + SHIFT_AFTER_PZXID, StatPersisted.PZXID - PZXID);
    }

    /** Sets the stat for the next digest from the znode, with the given cversion and pzxid. */
    void stat(Znode znode, int cversion, long pzxid) {
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.OWNER, znode.owner);
        BigEndian.setInt32(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.AVERSION, znode.aversion);
        BigEndian.setInt32(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.CVERSION, cversion);
        BigEndian.setInt32(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.VERSION, znode.version);
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.MTIME, znode.mtime);
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + SHIFT_AFTER_PZXID + StatPersisted.CTIME, znode.ctime);
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + PZXID, pzxid);
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + StatPersisted.MZXID, znode.mzxid);
        BigEndian.setInt64(joined, JOINED_BYTES_MAX + StatPersisted.CZXID, znode.czxid);
    }

    /** Returns the unsigned digest of the path, the data and the stat that was set last. The data array may be null if the data is empty. */
    int digest(byte[] pathIn, int path, int pathLength, byte[] dataIn, int data, int dataLength) {
        crc.reset();
        int from = JOINED_BYTES_MAX;
        if (dataLength <= JOINED_BYTES_MAX - pathLength) {
            from -= pathLength + dataLength;
            System.arraycopy(pathIn, path, joined, from, pathLength);
            if (dataLength > 0) {
                System.arraycopy(dataIn, data, joined, from + pathLength, dataLength);
            }
        } else {
            crc.update(pathIn, path, pathLength);
            if (dataLength > 0) {
                crc.update(dataIn, data, dataLength);
            }
        }
        crc.update(joined, from, joined.length - from);
        return (int) crc.getValue();
    }
}
