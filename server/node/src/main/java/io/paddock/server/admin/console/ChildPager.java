package io.paddock.server.admin.console;

import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.ServerReply.ChildrenPageReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the children of a znode page by page, in the order of their creation. It returns every child that exists throughout the listing,
 * and may return a child twice if other clients change the znode meanwhile. Owned by the AdminServer's event loop.
 *
 * <p>The cursor is a czxid and an offset. The children created by one multi share a czxid, and the offset is a position among them.
 * Deleting one of these children shifts the positions. So when the offset is not 0, the pager also requests the last name of the previous
 * page again. If the reply starts with a different name, the pager restarts at the first child of that multi.
 */
final class ChildPager {

    record Page(List<String> names, Stat parent) {}

    private final Requests tree;
    private final Path path;
    private final boolean watch;
    private long czxid;
    private int offset;

    /** The name before the cursor; null if the next page needs no check. */
    private String previous;

    /** If {@code watch} is true, the request for the last page sets a child watch. */
    ChildPager(Requests tree, Path path, boolean watch) {
        this.tree = tree;
        this.path = path;
        this.watch = watch;
    }

    Path path() {
        return path;
    }

    boolean hasNext() {
        return czxid != ChildrenPageReply.END;
    }

    /** Reads at most {@code namesMax} names. A page may be empty although more pages follow. */
    CompletableFuture<Page> next(int namesMax) {
        int overlap = previous == null ? 0 : 1;
        return tree.send(new GetChildrenPage(path, namesMax + overlap, czxid, offset - overlap, watch))
                .thenApply(reply -> advance((ChildrenPageReply) reply, overlap));
    }

    private Page advance(ChildrenPageReply reply, int overlap) {
        List<String> names = reply.children();
        if (overlap > 0 && (names.isEmpty() || !names.get(0).equals(previous))) {
            offset = 0;
            previous = null;
            return new Page(List.of(), reply.stat());
        }
        names = names.subList(overlap, names.size());
        czxid = reply.nextCzxid();
        offset = reply.nextOffset();
        previous = offset > 0 && !names.isEmpty() ? names.get(names.size() - 1) : null;
        return new Page(names, reply.stat());
    }
}
