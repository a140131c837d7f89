package io.paddock.server.tree;

import io.paddock.common.wire.BigEndian;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A znode outside and inside its packed form. The form is one byte array: flags int8; length of
 * the name int8 (int32 with {@link #LONG_NAME}); name; czxid, ctime int64; then, each if its flag is set, ACL id int32,
 * owner int64, {version int32, mzxid, mtime int64}, aversion int32; the data up to the end. What is absent has the value
 * it was born with. The name comes first since every look-up compares it. Only {@link #tryOverwrite} and {@link #tryOverwriteAcl} change what an array says, so
 * nobody keeps one beyond the gate but a frozen image, or who has it by {@link #lendData}.
 *
 * <p>An object of this class is the form taken apart, to be changed and packed again; its owner reuses it. Reading goes
 * through the static methods, which take the packed form as it is.
 */
final class Znode {

    private static final int DATA = 1;
    private static final int ACL = 2;
    private static final int OWNER = 4;
    private static final int CHANGED = 8;
    private static final int AVERSION = 16;
    private static final int LONG_NAME = 32;
    private static final int LEFT_OUT = 64;
    private static final int LENT = 128;

    private static final int CHANGED_BYTES = 4 + 8 + 8;
    private static final int SHORT_NAME_MAX = 255;

    /** A znode with this much data always has the fields that a setAcl changes, so that the small request need not copy the data. */
    private static final int LARGE_DATA_BYTES = 1 << 10;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final Digester digester = new Digester();

    /** Array that holds the name, not owned. */
    byte[] nameIn;

    int nameFrom;
    int nameLength;

    /** Array that holds the data, not owned; null if the data is null. */
    byte[] dataIn;

    int dataFrom;
    int dataLength;

    /** True below {@code /zookeeper/}, where znodes do not count in the digest. */
    boolean leftOut;

    /** Id in the ACL table, or {@link AclTable#OPEN}. */
    int aclId;

    long owner;
    long czxid;
    long ctime;
    long mzxid;
    long mtime;
    int version;
    int aversion;

    void name(byte[] in, int from, int length) {
        nameIn = in;
        nameFrom = from;
        nameLength = length;
    }

    void data(byte[] data) {
        data(data, 0, data == null ? 0 : data.length);
    }

    void data(byte[] in, int from, int length) {
        dataIn = in;
        dataFrom = from;
        dataLength = length;
    }

    /** All but name and data, as a creation leaves it. */
    void born(int newAclId, long newOwner, long zxid, long timeMs) {
        aclId = newAclId;
        owner = newOwner;
        czxid = zxid;
        mzxid = zxid;
        ctime = timeMs;
        mtime = timeMs;
        version = 0;
        aversion = 0;
    }

    /** Its digest, unsigned, under the path in that range and with that family. */
    int digest(byte[] in, int path, int pathLength, int cversion, long pzxid) {
        if (leftOut) {
            return 0;
        }
        digester.stat(this, cversion, pzxid);
        return digester.digest(in, path, pathLength, dataIn, dataFrom, dataLength);
    }

    void unpack(byte[] packed) {
        name(packed, nameFrom(packed), nameLength(packed));
        dataIn = hasData(packed) ? packed : null;
        dataFrom = dataFrom(packed);
        dataLength = dataLength(packed);
        leftOut = isLeftOut(packed);
        aclId = aclId(packed);
        owner = owner(packed);
        czxid = czxid(packed);
        ctime = ctime(packed);
        mzxid = mzxid(packed);
        mtime = mtime(packed);
        version = version(packed);
        aversion = aversion(packed);
    }

    /** Also forgets the arrays of the name and the data. They can be a replaced znode and an old transaction, of megabytes each. */
    byte[] pack() {
        int flags = (dataIn != null ? DATA : 0)
                | (aclId != AclTable.OPEN ? ACL : 0)
                | (owner != 0 ? OWNER : 0)
                | (version != 0 || mzxid != czxid || mtime != ctime ? CHANGED : 0)
                | (aversion != 0 ? AVERSION : 0)
                | reservedFields(dataLength)
                | (leftOut ? LEFT_OUT : 0);
        byte[] packed = withoutStat(flags, nameIn, nameFrom, nameLength, dataIn, dataFrom, dataLength);
        nameIn = null;
        dataIn = null;
        int at = fields(packed);
        BigEndian.setInt64(packed, at, czxid);
        BigEndian.setInt64(packed, at + 8, ctime);
        if ((flags & ACL) != 0) {
            INT.set(packed, at + 16, aclId);
        }
        if ((flags & OWNER) != 0) {
            LONG.set(packed, at + ownerOffset(flags), owner);
        }
        if ((flags & CHANGED) != 0) {
            packChange(packed, at + changedOffset(flags), version, mzxid, mtime);
        }
        if ((flags & AVERSION) != 0) {
            INT.set(packed, at + aversionOffset(flags), aversion);
        }
        return packed;
    }

    /** Writes what a setData changes into a packed form. False, and nothing is written, if it does not fit exactly or is lent. */
    static boolean tryOverwrite(byte[] packed, Slice data, int version, long mzxid, long mtime) {
        if ((packed[0] & (CHANGED | LENT)) != CHANGED
                || !hasData(packed)
                || data.in() == null
                || dataLength(packed) != data.length()) {
            return false;
        }
        packChange(packed, fields(packed) + changedOffset(packed[0]), version, mzxid, mtime);
        System.arraycopy(data.in(), data.from(), packed, packed.length - data.length(), data.length());
        return true;
    }

    private static int reservedFields(int dataLength) {
        return dataLength >= LARGE_DATA_BYTES ? ACL | AVERSION : 0;
    }

    /** Writes what a setAcl changes into a packed form. Returns false and writes nothing if the form lacks these fields. */
    static boolean tryOverwriteAcl(byte[] packed, int aclId, int aversion) {
        if ((packed[0] & (ACL | AVERSION)) != (ACL | AVERSION)) {
            return false;
        }
        INT.set(packed, fields(packed) + 16, aclId);
        INT.set(packed, fields(packed) + aversionOffset(packed[0]), aversion);
        return true;
    }

    /** The data in that array is never overwritten from now on. Readers may do this at the same time: they all write the same. */
    static Slice lendData(byte[] packed) {
        if ((packed[0] & LENT) == 0) {
            packed[0] = (byte) (packed[0] | LENT);
        }
        return new Slice(packed, dataFrom(packed), dataLength(packed));
    }

    private static void packChange(byte[] packed, int at, int version, long mzxid, long mtime) {
        INT.set(packed, at, version);
        LONG.set(packed, at + 4, mzxid);
        LONG.set(packed, at + 12, mtime);
    }

    /**
     * Packs a znode of a snapshot that is not left out. Its numbers are copied as they are.
     *
     * @param dataLength -1 if the data is null
     * @param stat where the encoded {@link StatPersisted} starts
     */
    static byte[] packPersisted(byte[] in, int name, int nameLength, int data, int dataLength, int aclId, int stat) {
        long change = BigEndian.int32(in, stat + StatPersisted.VERSION)
                | (BigEndian.int64(in, stat + StatPersisted.MZXID) ^ BigEndian.int64(in, stat + StatPersisted.CZXID))
                | (BigEndian.int64(in, stat + StatPersisted.MTIME) ^ BigEndian.int64(in, stat + StatPersisted.CTIME));
        int flags = (dataLength >= 0 ? DATA : 0)
                | (aclId != AclTable.OPEN ? ACL : 0)
                | (BigEndian.int64(in, stat + StatPersisted.OWNER) != 0 ? OWNER : 0)
                | (change != 0 ? CHANGED : 0)
                | (BigEndian.int32(in, stat + StatPersisted.AVERSION) != 0 ? AVERSION : 0)
                | reservedFields(dataLength);
        byte[] packed = withoutStat(flags, in, name, nameLength, in, data, Math.max(0, dataLength));
        int at = fields(packed);
        System.arraycopy(in, stat + StatPersisted.CZXID, packed, at, Long.BYTES);
        System.arraycopy(in, stat + StatPersisted.CTIME, packed, at + 8, Long.BYTES);
        if ((flags & ACL) != 0) {
            BigEndian.setInt32(packed, at + 16, aclId);
        }
        if ((flags & OWNER) != 0) {
            System.arraycopy(in, stat + StatPersisted.OWNER, packed, at + ownerOffset(flags), Long.BYTES);
        }
        if ((flags & CHANGED) != 0) {
            int changed = at + changedOffset(flags);
            System.arraycopy(in, stat + StatPersisted.VERSION, packed, changed, Integer.BYTES);
            System.arraycopy(in, stat + StatPersisted.MZXID, packed, changed + 4, Long.BYTES);
            System.arraycopy(in, stat + StatPersisted.MTIME, packed, changed + 12, Long.BYTES);
        }
        if ((flags & AVERSION) != 0) {
            System.arraycopy(in, stat + StatPersisted.AVERSION, packed, at + aversionOffset(flags), Integer.BYTES);
        }
        return packed;
    }

    /** A packed form with flags, name and data, and room between them. */
    private static byte[] withoutStat(
            int flags, byte[] nameIn, int name, int nameLength, byte[] dataIn, int data, int dataLength) {
        int nameAt = nameLength > SHORT_NAME_MAX ? 5 : 2;
        int dataAt = nameAt + nameLength + dataOffset(flags);
        byte[] packed = new byte[dataAt + dataLength];
        if (nameLength > SHORT_NAME_MAX) {
            packed[0] = (byte) (flags | LONG_NAME);
            INT.set(packed, 1, nameLength);
        } else {
            packed[0] = (byte) flags;
            packed[1] = (byte) nameLength;
        }
        System.arraycopy(nameIn, name, packed, nameAt, nameLength);
        if (dataIn != null) {
            System.arraycopy(dataIn, data, packed, dataAt, dataLength);
        }
        return packed;
    }

    // Offsets, from the end of the name, of what follows czxid and ctime.

    private static int ownerOffset(int flags) {
        return 16 + ((flags & ACL) != 0 ? 4 : 0);
    }

    private static int changedOffset(int flags) {
        return ownerOffset(flags) + ((flags & OWNER) != 0 ? 8 : 0);
    }

    private static int aversionOffset(int flags) {
        return changedOffset(flags) + ((flags & CHANGED) != 0 ? CHANGED_BYTES : 0);
    }

    private static int dataOffset(int flags) {
        return aversionOffset(flags) + ((flags & AVERSION) != 0 ? 4 : 0);
    }

    // Reading the packed form.

    static int nameFrom(byte[] packed) {
        return (packed[0] & LONG_NAME) == 0 ? 2 : 5;
    }

    static int nameLength(byte[] packed) {
        return (packed[0] & LONG_NAME) == 0 ? packed[1] & 0xFF : (int) INT.get(packed, 1);
    }

    private static int fields(byte[] packed) {
        return nameFrom(packed) + nameLength(packed);
    }

    static boolean isLeftOut(byte[] packed) {
        return (packed[0] & LEFT_OUT) != 0;
    }

    static long czxid(byte[] packed) {
        return (long) LONG.get(packed, fields(packed));
    }

    static long ctime(byte[] packed) {
        return (long) LONG.get(packed, fields(packed) + 8);
    }

    static int aclId(byte[] packed) {
        return (packed[0] & ACL) == 0 ? AclTable.OPEN : (int) INT.get(packed, fields(packed) + 16);
    }

    static long owner(byte[] packed) {
        return (packed[0] & OWNER) == 0 ? 0 : (long) LONG.get(packed, fields(packed) + ownerOffset(packed[0]));
    }

    static int version(byte[] packed) {
        return (packed[0] & CHANGED) == 0 ? 0 : (int) INT.get(packed, fields(packed) + changedOffset(packed[0]));
    }

    static long mzxid(byte[] packed) {
        return (packed[0] & CHANGED) == 0
                ? czxid(packed)
                : (long) LONG.get(packed, fields(packed) + changedOffset(packed[0]) + 4);
    }

    static long mtime(byte[] packed) {
        return (packed[0] & CHANGED) == 0
                ? ctime(packed)
                : (long) LONG.get(packed, fields(packed) + changedOffset(packed[0]) + 12);
    }

    static int aversion(byte[] packed) {
        return (packed[0] & AVERSION) == 0 ? 0 : (int) INT.get(packed, fields(packed) + aversionOffset(packed[0]));
    }

    static boolean hasData(byte[] packed) {
        return (packed[0] & DATA) != 0;
    }

    static int dataFrom(byte[] packed) {
        return fields(packed) + dataOffset(packed[0]);
    }

    static int dataLength(byte[] packed) {
        return packed.length - dataFrom(packed);
    }
}
