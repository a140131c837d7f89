package io.paddock.server.admin.console;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.ServerReply.StatReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Visits a subtree in small batches, parents before their children. Owned by the AdminServer's event loop.
 *
 * <p>The walk sends ordinary read requests, one batch at a time, so ACLs apply and other clients are served in between. It goes depth first and
 * keeps only a cursor for each unfinished parent, so its memory does not grow with the number of children. It skips znodes that are deleted
 * meanwhile, and may return a znode twice, as {@link ChildPager} does.
 */
final class SubtreeWalk {

    private static final int BATCH_NAMES = 256;
    private static final int BATCH_PARENTS = 16;

    /** Limits the data of a batch, unless one znode has more. */
    private static final int BATCH_DATA_BYTES = 1 << 20;

    /**
     * Limits the total path length of one page of children. Each child's path includes the parent's path, so a parent with a long path gets
     * fewer children per page.
     */
    private static final int PAGE_PATH_BYTES = 64 << 10;

    private static final int PENDING_BYTES_MAX = 8 << 20;
    private static final int PARENT_OVERHEAD_BYTES = 128;

    /** The stat is null if the ACL denies reading. The walk then skips the descendants. */
    record Znode(Path path, Stat stat) {

        int dataBytes() {
            return stat == null ? 0 : stat.dataLength();
        }
    }

    private record Parent(ChildPager pager, int children) {

        int bytes() {
            return PARENT_OVERHEAD_BYTES + pager.path().length();
        }
    }

    private final Requests tree;
    private final Path root;
    private final Predicate<Path> included;
    private final ArrayDeque<Parent> pending = new ArrayDeque<>();
    private final ArrayDeque<Znode> ready = new ArrayDeque<>();
    private long pendingBytes;
    private boolean started;

    /** The walk leaves out a descendant of the root, and its subtree, unless {@code included} accepts it. */
    SubtreeWalk(Requests tree, Path root, Predicate<Path> included) {
        this.tree = tree;
        this.root = root;
        this.included = included;
    }

    boolean hasNext() {
        return !started || !ready.isEmpty() || !pending.isEmpty();
    }

    /** Returns at most {@code znodesMax} znodes, possibly none. Fails if the root is missing or unreadable. */
    CompletableFuture<List<Znode>> next(int znodesMax) {
        if (!ready.isEmpty()) {
            return CompletableFuture.completedFuture(nextBatch(znodesMax));
        }
        CompletableFuture<List<Znode>> found =
                started ? readChildren() : read(root).thenApply(List::of);
        started = true;
        return found.thenApply(znodes -> {
            znodes.forEach(this::add);
            return nextBatch(znodesMax);
        });
    }

    private List<Znode> nextBatch(int znodesMax) {
        List<Znode> batch = new ArrayList<>();
        long dataBytes = 0;
        while (!ready.isEmpty() && batch.size() < znodesMax) {
            dataBytes += ready.element().dataBytes();
            if (dataBytes > BATCH_DATA_BYTES && !batch.isEmpty()) {
                break;
            }
            batch.add(ready.remove());
        }
        return batch;
    }

    private void add(Znode znode) {
        if (znode == null) {
            return;
        }
        ready.add(znode);
        if (znode.stat != null && znode.stat.numChildren() > 0) {
            push(new Parent(new ChildPager(tree, znode.path, false), znode.stat.numChildren()));
        }
    }

    private void push(Parent parent) {
        pending.push(parent);
        pendingBytes += parent.bytes();
        if (pendingBytes > PENDING_BYTES_MAX) {
            throw Refusal.tooLarge("The subtree is too deep for the console. Choose a smaller one, or use zkCli.sh.");
        }
    }

    private CompletableFuture<List<Znode>> readChildren() {
        List<CompletableFuture<List<Path>>> pages = new ArrayList<>();
        long names = 0;
        while (!pending.isEmpty() && names < BATCH_NAMES && pages.size() < BATCH_PARENTS) {
            Parent parent = pending.pop();
            pendingBytes -= parent.bytes();
            names += parent.children;
            pages.add(readPage(parent));
        }
        return Requests.all(pages)
                .thenCompose(paths -> Requests.all(paths.stream()
                        .flatMap(List::stream)
                        .filter(included)
                        .map(path -> read(path).exceptionally(failure -> unreadable(path, failure)))
                        .toList()));
    }

    private CompletableFuture<List<Path>> readPage(Parent parent) {
        Path path = parent.pager.path();
        int namesMax = Math.max(1, Math.min(BATCH_NAMES, PAGE_PATH_BYTES / path.length()));
        return parent.pager.next(namesMax).handle((page, failure) -> {
            if (failure != null) {
                add(unreadable(path, failure));
                return List.of();
            } else if (parent.pager.hasNext()) {
                push(parent);
            }
            return page.names().stream().map(path::child).toList();
        });
    }

    private CompletableFuture<Znode> read(Path path) {
        return tree.send(new Exists(path, false)).thenApply(reply -> new Znode(path, ((StatReply) reply).stat()));
    }

    private static Znode unreadable(Path path, Throwable failure) {
        return isDenied(failure) ? new Znode(path, null) : null;
    }

    /** Returns true if an ACL denied a read, and false if the znode was deleted. Throws any other failure, which aborts the walk. */
    static boolean isDenied(Throwable failure) {
        Refusal refusal = Refusal.causeOf(failure);
        if (!refusal.is(ErrorCode.NO_AUTH) && !refusal.is(ErrorCode.NO_NODE)) {
            throw refusal;
        }
        return refusal.is(ErrorCode.NO_AUTH);
    }
}
