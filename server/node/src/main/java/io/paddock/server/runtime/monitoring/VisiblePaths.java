package io.paddock.server.runtime.monitoring;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Hides the names that a caller could not learn with {@code getChildren}. Owned by the replica thread. */
record VisiblePaths(Tree tree, Predicate<List<Acl>> mayRead) {

    /** Each level costs a lookup on the replica thread, and clients choose the paths. */
    private static final int DEPTH_MAX = 64;

    /**
     * Returns the path, or its highest ancestor whose children the caller cannot list. A missing ancestor counts as such, because it may
     * have been protected before it was deleted.
     */
    Path shorten(Path path) {
        byte[] bytes = path.utf8();
        Path visible = Path.ROOT;
        int depth = 0;
        for (int end = 2; end <= bytes.length; end++) {
            if (end == bytes.length || bytes[end] == '/') {
                int parent = tree.find(visible);
                if (depth++ == DEPTH_MAX || parent == Tree.NONE || !mayRead.test(tree.acl(parent))) {
                    break;
                }
                visible = Path.ofUtf8(Arrays.copyOf(bytes, end));
            }
        }
        return visible;
    }
}
