package io.paddock.server.storage.history;

import io.paddock.common.Zxid;

/**
 * The position of a znode change in the transaction logs.
 *
 * @param index the index of the change within its transaction. A multi numbers its parts, including those that change no znode. A
 *     closeSession numbers the deleted ephemerals.
 */
public record Position(long zxid, int index) implements Comparable<Position> {

    public static final Position END = new Position(Long.MAX_VALUE, 0);

    boolean isAfter(long otherZxid, int otherIndex) {
        return zxid > otherZxid || (zxid == otherZxid && index > otherIndex);
    }

    @Override
    public int compareTo(Position other) {
        return zxid == other.zxid ? Integer.compare(index, other.index) : Long.compare(zxid, other.zxid);
    }

    @Override
    public String toString() {
        return Zxid.toHex(zxid) + "." + index;
    }
}
