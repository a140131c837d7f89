package io.paddock.server.admin.console;

import io.paddock.common.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Streams the names of a znode's children to the web console, and sets a child watch. The names are read in pages, and each page becomes
 * one JSON line. The browser sorts and keeps the names, so the server holds one page at a time. Owned by the AdminServer's event loop.
 */
final class ChildListing implements LineStream.Source {

    private static final int PAGE_NAMES = 2_000;

    private final ChildPager pager;
    private Long firstPzxid;

    ChildListing(Requests tree, Path path) {
        this.pager = new ChildPager(tree, path, true);
    }

    @Override
    public boolean hasNext() {
        return pager.hasNext();
    }

    /**
     * Only the request for the last page sets the watch, so the watch misses earlier changes. The field {@code stale} is true if the
     * children have changed since the first page was read.
     */
    @Override
    public CompletableFuture<String> next() {
        return pager.next(PAGE_NAMES).thenApply(page -> {
            if (firstPzxid == null) {
                firstPzxid = page.parent().pzxid();
            }
            boolean stale = firstPzxid != page.parent().pzxid();
            return LineStream.line(
                    Map.of("names", page.names(), "all", page.parent().numChildren(), "stale", stale));
        });
    }
}
