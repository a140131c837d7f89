package io.paddock.server.watch;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Stores paths consecutively in one array, and addresses them by index. As objects, a million paths would take 3 times
 * the heap, and the garbage collections that copy them would pause clients. Filled by one thread, and read-only
 * afterwards.
 */
final class PackedPaths {

    private final byte[] bytes;

    /** The start offset of each path, followed by the end offset of the last path. */
    private final int[] starts;

    private int size;

    PackedPaths(int count, int allBytes) {
        bytes = new byte[allBytes];
        starts = new int[count + 1];
    }

    void add(byte[] utf8) {
        System.arraycopy(utf8, 0, bytes, starts[size], utf8.length);
        starts[size + 1] = starts[size] + utf8.length;
        size++;
    }

    String text(int index) {
        return new String(bytes, starts[index], starts[index + 1] - starts[index], StandardCharsets.UTF_8);
    }

    int compare(int first, int second) {
        return Arrays.compareUnsigned(
                bytes, starts[first], starts[first + 1], bytes, starts[second], starts[second + 1]);
    }

    /** Returns all indexes, sorted by their paths. The sort is hand-written because the JDK cannot sort an int array with a comparator. */
    int[] inOrder() {
        int[] order = new int[size];
        Arrays.setAll(order, index -> index);
        mergeSort(order.clone(), order, 0, size);
        return order;
    }

    /** Sorts the range into {@code sorted}. On entry, both arrays must have the same elements in that range. */
    private void mergeSort(int[] spare, int[] sorted, int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        mergeSort(sorted, spare, from, middle);
        mergeSort(sorted, spare, middle, to);
        if (compare(spare[middle - 1], spare[middle]) <= 0) {
            System.arraycopy(spare, from, sorted, from, to - from);
            return;
        }
        int left = from;
        int right = middle;
        for (int at = from; at < to; at++) {
            boolean takesLeft = right == to || (left < middle && compare(spare[left], spare[right]) <= 0);
            sorted[at] = takesLeft ? spare[left++] : spare[right++];
        }
    }
}
