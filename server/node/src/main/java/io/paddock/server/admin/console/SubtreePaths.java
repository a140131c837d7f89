package io.paddock.server.admin.console;

import io.paddock.common.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Streams all paths of a subtree to the web console, parents first, for a recursive delete. Owned by the AdminServer's event loop. */
final class SubtreePaths implements LineStream.Source {

    private final SubtreeWalk walk;

    SubtreePaths(Requests tree, Path root) {
        this.walk = new SubtreeWalk(tree, root, path -> true);
    }

    @Override
    public boolean hasNext() {
        return walk.hasNext();
    }

    @Override
    public CompletableFuture<String> next() {
        return walk.next(Integer.MAX_VALUE)
                .thenApply(znodes -> LineStream.line(Map.of(
                        "paths",
                        znodes.stream().map(znode -> znode.path().toString()).toList())));
    }
}
