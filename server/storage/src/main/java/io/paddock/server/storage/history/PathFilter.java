package io.paddock.server.storage.history;

import io.paddock.common.Path;
import java.util.BitSet;

/** The hashes of some paths. A scan tests them to skip other paths without allocating an object. Owned by the searching thread. */
final class PathFilter {

    private static final int BITS = 1 << 18;

    private final BitSet hashes = new BitSet(BITS);

    void add(Path path) {
        hashes.set(hash(path.utf8(), 0, path.length()));
    }

    void clear() {
        hashes.clear();
    }

    /** False if the path in this range of bytes was certainly not added. */
    boolean mayContain(byte[] bytes, int from, int length) {
        return hashes.get(hash(bytes, from, length));
    }

    private static int hash(byte[] bytes, int from, int length) {
        int hash = 0;
        for (int i = from; i < from + length; i++) {
            hash = 31 * hash + bytes[i];
        }
        return (hash ^ (hash >>> 16)) & (BITS - 1);
    }
}
