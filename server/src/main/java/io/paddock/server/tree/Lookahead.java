package io.paddock.server.tree;

import io.paddock.common.Path;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Function;

/**
 * Brings the znodes of a batch into the processor's cache before they are worked on. A look-up waits for the memory three times in a row;
 * here the waits of many overlap. It has no other effect.
 *
 * <p>Owned by the thread that changes the tree.
 */
public final class Lookahead {

    /** More paths than this are not fetched at once. */
    public static final int PATHS_MAX = 64;

    /** Fewer gain nothing by it. */
    public static final int PATHS_MIN = 4;

    private final PathIndex index;
    private final Znodes znodes;
    private final long[] hashes = new long[PATHS_MAX];
    private final int[] numbers = new int[PATHS_MAX];
    private int count;

    /** Of what was read, kept so that the reads are not left out. */
    @SuppressWarnings("UnusedVariable")
    private long sum;

    public Lookahead(Tree tree) {
        this.index = tree.index();
        this.znodes = tree.znodes();
    }

    /** That path is about to be looked up, whether a znode is there or not. Null is passed over. */
    public void add(Path path) {
        if (path != null && count < PATHS_MAX) {
            hashes[count++] = index.hash(path.utf8(), 0, path.length());
        }
    }

    /** Fetches for the first {@link #PATHS_MAX} of these, unless they are too few to gain by it. */
    public <T> void fetch(Collection<T> coming, Function<T, Path> pathOf) {
        if (coming.size() < PATHS_MIN) {
            return;
        }
        Iterator<T> each = coming.iterator();
        for (int i = 0; i < PATHS_MAX && each.hasNext(); i++) {
            add(pathOf.apply(each.next()));
        }
        fetch();
    }

    /** Fetches what was added, and forgets it. */
    public void fetch() {
        int found = 0;
        long read = index.touch(hashes, count);
        for (int i = 0; i < count; i++) {
            int n = index.guess(hashes[i]);
            if (n != Znodes.NONE) {
                numbers[found++] = n;
            }
        }
        for (int i = 0; i < found; i++) {
            byte[] packed = znodes.packed(numbers[i]);
            read += packed == null ? 0 : znodes.parent(numbers[i]) + packed[Znode.dataFrom(packed) - 1];
        }
        sum = read;
        count = 0;
    }
}
