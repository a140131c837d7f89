package io.paddock.server.read;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The encoded names of the children of large znodes that are listed again and again, as after each change by all who watch them. To copy them takes
 * a tenth of the time of a walk over the children, for which commits wait too. A list is kept when it is asked for a second time, so a queue
 * that changes between any two requests pays nothing.
 *
 * <p>For one thread at a time, behind the gate, and one tree.
 */
final class Listings {

    static final int CHILDREN_MIN = 64;
    static final int LISTS_MAX = 1_024;

    /**
     * Tells the children of a znode from all that one with this number has had. New ones stand last and have a later zxid than all that were ever listed;
     * without any of them, there can only be fewer.
     */
    private record Children(int count, long lastCzxid) {}

    /** @param names null until it is asked for again */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Listing(Children children, byte[] names) {
        int bytes() {
            return names == null ? 0 : names.length;
        }
    }

    private final Tree tree;
    private final long bytesMax;

    /** By the number of the parent; the one that was used last stands last. */
    private final Map<Integer, Listing> byNode = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** @param bytesMax of all lists together; 0 to keep none */
    Listings(Tree tree, long bytesMax) {
        this.tree = tree;
        this.bytesMax = bytesMax;
    }

    /** As {@link Tree#writeChildren}. */
    void write(int node, WireOutput out) {
        int count = tree.childCount(node);
        if (count < CHILDREN_MIN || bytesMax == 0) {
            tree.writeChildren(node, out);
            return;
        }
        Children children = new Children(count, tree.czxid(tree.lastChild(node)));
        Listing known = byNode.get(node);
        boolean again = known != null && known.children.equals(children);
        if (again && known.names != null) {
            out.raw(known.names, 0, known.names.length);
            return;
        }
        int from = out.size();
        tree.writeChildren(node, out);
        boolean keeps = again && out.size() - from <= bytesMax;
        put(node, new Listing(children, keeps ? Arrays.copyOfRange(out.array(), from, out.size()) : null));
    }

    private void put(int node, Listing listing) {
        Listing former = byNode.put(node, listing);
        bytes += listing.bytes() - (former == null ? 0 : former.bytes());
        for (Iterator<Listing> oldest = byNode.values().iterator(); bytes > bytesMax || byNode.size() > LISTS_MAX; ) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }

    /** Of all that is kept. */
    long bytes() {
        return bytes;
    }
}
