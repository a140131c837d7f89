package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import java.util.Arrays;
import java.util.List;

/** Checks that the znodes form a tree, without building one. ZooKeeper and Paddock both write each znode right after its parent or a sibling's subtree. */
final class PreOrderCheck implements SnapshotSink {

    /** Null before the root. */
    private byte[] previous;

    @Override
    public void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
        byte[] current = Arrays.copyOfRange(bytes, path, path + pathLength);
        if (previous == null ? pathLength > 0 : !followsItsParent(current)) {
            throw new IllegalArgumentException("a znode does not follow its parent");
        }
        previous = current;
    }

    private boolean followsItsParent(byte[] path) {
        int slash = path.length - 1;
        while (slash >= 0 && path[slash] != '/') {
            slash--;
        }
        return slash >= 0
                && slash <= previous.length
                && Arrays.equals(path, 0, slash, previous, 0, slash)
                && (slash == previous.length || previous[slash] == '/')
                && !Arrays.equals(path, previous);
    }

    @Override
    public void endOfNodes() {
        if (previous == null) {
            throw new IllegalArgumentException("the root is missing");
        }
    }
}
