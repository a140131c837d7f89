package io.paddock.server.tree;

import java.util.Arrays;

/** Puts the children of a znode into czxid order. ZooKeeper's snapshots have them in hash order. Needs 12 bytes per child while it runs. */
final class SiblingSort {

    private SiblingSort() {}

    static void sort(Znodes znodes, int parent) {
        long[] keys = new long[znodes.childCount(parent)];
        int count = 0;
        for (int n = znodes.firstChild(parent); n != Znodes.NONE; n = znodes.nextSibling(n)) {
            keys[count++] = key(znodes, n);
        }
        Arrays.sort(keys);
        int[] sorted = new int[count];
        for (int n = znodes.firstChild(parent); n != Znodes.NONE; n = znodes.nextSibling(n)) {
            int rank = firstNotBelow(keys, key(znodes, n));
            sorted[rank] = n;
            keys[rank]--; // The keys stay sorted, and the next child of this czxid gets the next rank.
        }
        for (int n : sorted) {
            znodes.moveToEnd(n);
        }
    }

    /** Never negative, so that a decrement cannot overflow. */
    private static long key(Znodes znodes, int n) {
        return Math.max(0, znodes.czxid(n));
    }

    private static int firstNotBelow(long[] keys, long key) {
        int low = 0;
        int high = keys.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (keys[middle] < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
