package io.paddock.server.replica.stream;

import io.paddock.common.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;

/**
 * Finds the changes in one {@link ChangePage} that may trigger given persistent watches. A watch's key is a hash of its
 * path and its kind. Each change is indexed under the keys of all watches that it would trigger. The hash needs no
 * secret, because deliberate collisions only make the server read the whole page. Immutable.
 */
final class ChangeIndex {

    /** An entry consists of a key in the high bits, and the change's position within the page in this many low bits. */
    private static final int NUMBER_BITS = 8;

    static final int CHANGES_MAX = 1 << NUMBER_BITS;

    private static final int FILTER_BITS = 13;
    private static final int PERSISTENT = 1;
    private static final int RECURSIVE = 2;
    private static final long ROOT_HASH = 1;

    /** The entries in ascending order. */
    private final int[] entries;

    /** A prefilter with one bit for each value of a key's high bits. Most lookups find their bit clear, and skip the binary search. */
    private final BitSet filter = new BitSet(1 << FILTER_BITS);

    private ChangeIndex(int[] entries) {
        this.entries = entries;
        for (int entry : entries) {
            filter.set(filterBitOf(entry));
        }
    }

    /** Returns the keys of the given watches, in ascending order. */
    static int[] keysOf(Collection<Path> persistent, Collection<Path> recursive) {
        int[] keys = new int[persistent.size() + recursive.size()];
        int count = 0;
        for (Path path : persistent) {
            keys[count++] = key(hash(path), PERSISTENT);
        }
        for (Path path : recursive) {
            keys[count++] = key(hash(path), RECURSIVE);
        }
        Arrays.sort(keys);
        return keys;
    }

    /**
     * Returns the positions within the page of the changes that are indexed under these {@linkplain #keysOf keys}. Visits each entry at
     * most once.
     */
    BitSet find(int[] keys) {
        BitSet numbers = new BitSet();
        int position = 0;
        for (int key : keys) {
            if (filter.get(filterBitOf(key))) {
                int found = Arrays.binarySearch(entries, position, entries.length, key);
                for (position = found < 0 ? ~found : found;
                        position < entries.length && (entries[position] & -CHANGES_MAX) == key;
                        position++) {
                    numbers.set(entries[position] - key);
                }
            }
        }
        return numbers;
    }

    private static long hash(Path path) {
        long hash = ROOT_HASH;
        for (byte next : path.utf8()) {
            hash = extended(hash, next);
        }
        return path.isRoot() ? ROOT_HASH : hash;
    }

    /** Extends the hash by one byte. Hashing a path byte by byte also yields the hashes of all its ancestors. */
    private static long extended(long hash, int next) {
        return (hash + next) * 0x9E3779B97F4A7C15L;
    }

    private static int key(long hash, int kind) {
        return (int) (extended(hash ^ (hash >>> Integer.SIZE), kind) >>> Integer.SIZE) & -CHANGES_MAX;
    }

    private static int filterBitOf(int key) {
        return key >>> (Integer.SIZE - FILTER_BITS);
    }

    /** Receives the changes of a page in order. Owned by the thread that created it. */
    static final class Builder {
        private int[] entries = new int[CHANGES_MAX];
        private int size;
        private int number;

        /** @param affectsParent true if the change also affects the parent's list of children */
        void add(Path path, boolean affectsParent) {
            long hash = ROOT_HASH;
            long parentHash = ROOT_HASH;
            for (byte next : path.utf8()) {
                if (next == '/') {
                    parentHash = hash;
                    addEntry(hash, RECURSIVE);
                }
                hash = extended(hash, next);
            }
            addEntry(hash, RECURSIVE);
            addEntry(path.isRoot() ? ROOT_HASH : hash, PERSISTENT);
            if (affectsParent) {
                addEntry(parentHash, PERSISTENT);
            }
            number++;
        }

        private void addEntry(long hash, int kind) {
            if (size == entries.length) {
                entries = Arrays.copyOf(entries, 2 * size);
            }
            entries[size++] = key(hash, kind) | number;
        }

        ChangeIndex build() {
            Arrays.sort(entries, 0, size);
            return new ChangeIndex(Arrays.copyOf(entries, size));
        }
    }
}
