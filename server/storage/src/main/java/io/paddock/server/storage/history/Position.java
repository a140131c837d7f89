package io.paddock.server.storage.history;

import io.paddock.common.Zxid;

/**
 * The position of a change in the history.
 *
 * @param index counts the changes within a multi, or the ephemerals of a closed session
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
