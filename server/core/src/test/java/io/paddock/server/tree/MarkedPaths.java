package io.paddock.server.tree;

import io.paddock.common.Path;
import java.util.Arrays;
import java.util.List;

/** The paths of a tree's containers and TTL nodes. */
public final class MarkedPaths {

    private MarkedPaths() {}

    public static List<Path> containers(Tree tree) {
        return Arrays.stream(tree.containerNumbers()).mapToObj(tree::path).toList();
    }

    public static List<Path> ttlNodes(Tree tree) {
        return Arrays.stream(tree.ttlNumbers()).mapToObj(tree::path).toList();
    }
}
