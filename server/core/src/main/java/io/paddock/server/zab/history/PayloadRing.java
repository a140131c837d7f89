package io.paddock.server.zab.history;

import io.paddock.server.space.HeapRegions;

/**
 * A queue of encoded transactions that can be read at any place. Zxids and lengths lie beside the payloads, so a collection has one object to
 * copy for each, and to drop the oldest touches no memory that has long left the processor's cache.
 *
 * <p>Owned by its {@link RecentTxns}.
 */
final class PayloadRing {

    /** A power of two, as all later ones. */
    private static final int CAPACITY_FIRST = 64;

    private long[] zxids = new long[CAPACITY_FIRST];
    private int[] lengths = new int[CAPACITY_FIRST];
    private byte[][] payloads = new byte[CAPACITY_FIRST][];
    private int head;
    private int size;
    private long bytes;
    private long heapBytes;

    int size() {
        return size;
    }

    /** Of all payloads. */
    long bytes() {
        return bytes;
    }

    long heapBytes() {
        return heapBytes;
    }

    long zxid(int index) {
        return zxids[slot(index)];
    }

    byte[] payload(int index) {
        return payloads[slot(index)];
    }

    void add(long zxid, byte[] payload) {
        if (size == zxids.length) {
            grow();
        }
        int slot = slot(size++);
        zxids[slot] = zxid;
        lengths[slot] = payload.length;
        payloads[slot] = payload;
        bytes += payload.length;
        heapBytes += HeapRegions.bytesOfArray(payload.length);
    }

    void removeFirst() {
        clear(head);
        head = slot(1);
    }

    void removeLast() {
        clear(slot(size - 1));
    }

    private void clear(int slot) {
        payloads[slot] = null;
        bytes -= lengths[slot];
        heapBytes -= HeapRegions.bytesOfArray(lengths[slot]);
        size--;
    }

    private int slot(int index) {
        return (head + index) & (zxids.length - 1);
    }

    private void grow() {
        zxids = unrolled(zxids, new long[2 * size]);
        lengths = unrolled(lengths, new int[2 * size]);
        payloads = unrolled(payloads, new byte[2 * size][]);
        head = 0;
    }

    private <A> A unrolled(A full, A larger) {
        System.arraycopy(full, head, larger, 0, size - head);
        System.arraycopy(full, 0, larger, size - head, head);
        return larger;
    }
}
