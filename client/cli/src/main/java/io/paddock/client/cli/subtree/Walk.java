package io.paddock.client.cli.subtree;

import io.paddock.client.ChildPage;
import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.RefusedException;
import io.paddock.client.Watcher;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Visits a subtree, parents before their children and siblings by name. It reads the next znodes ahead, so a large tree does not cost a round trip
 * per znode. A znode that vanishes meanwhile is skipped.
 *
 * <p>The walk reads the stat of a znode first, so that a {@link RequestWindow} can limit the bytes in flight. It does not read a long listing or
 * large data ahead, because they would wait in the shell's heap.
 *
 * <p>Owned by the thread that runs it. It runs once.
 *
 * @param <T> what is read of each znode
 */
public final class Walk<T> {

    private static final int AHEAD = 128;
    private static final int AHEAD_CHILDREN_MAX = 999;
    private static final int AHEAD_DATA_BYTES_MAX = 64 << 10;

    /** While waiting leaves take more heap than this, the walk fetches no more of them in bulk. */
    private static final int LEAF_BYTES_MAX = 8 << 20;

    private static final int LEAF_OVERHEAD_BYTES = 200;

    /** Only so many nested znodes with {@link LaterPages} read stats ahead, because each keeps two pages of them. */
    private static final int STATS_AHEAD_PARENTS_MAX = 8;

    private final Client client;
    private final RequestWindow window;
    private final Reader<T> reader;
    private final DataUse dataUse;
    private final int depthMax;

    /** Null unless each znode gets a child watch. */
    private final Watcher watcher;

    /** The heap of the leaves that wait for their turn. */
    private long leafBytes;

    private Progress progress = new Progress(null);

    private boolean inPages;

    /** Has an entry for each znode whose children need several pages, until the last child's turn. */
    private final Map<Step, LaterPages> laterPages = new HashMap<>();

    /** Of how many znodes the reader needs the data. */
    public enum DataUse {
        NONE,
        SOME,
        ALL
    }

    /** Reads what the visitor needs of a znode. Any thread may call it. */
    @FunctionalInterface
    public interface Reader<T> {

        /** @param data null unless the walk has already read the data */
        CompletableFuture<T> read(RequestWindow window, String path, Children children, NodeData data);
    }

    /** The names are null if only the stat was read ahead. */
    private record Read<T>(Stat stat, List<String> names, T node) {}

    /** The data is null if the server has sent only the stat. */
    private record Leaf(Stat stat, NodeData data) {

        int heapBytes() {
            return LEAF_OVERHEAD_BYTES + (data == null ? 0 : stat.dataLength());
        }
    }

    /** What happens at each znode. */
    @FunctionalInterface
    public interface Visitor<T> {

        /** True to go on to its children. */
        boolean visit(Step step, T node) throws CommandFailure, InterruptedException;

        /** A znode cannot be read; by default the walk fails with that. */
        default void refused(Step step, RefusedException failure) throws CommandFailure {
            throw failure;
        }

        /** Asked before each znode; true ends the walk. */
        default boolean isDone() {
            return false;
        }
    }

    private Walk(Client client, Reader<T> reader, DataUse dataUse, int depthMax, Watcher watcher) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.reader = reader;
        this.dataUse = dataUse;
        this.depthMax = depthMax;
        this.watcher = watcher;
    }

    /** A walk that reads the children of each znode, with its stat. */
    public static Walk<Children> ofChildren(Client client) {
        return ofChildren(client, Integer.MAX_VALUE);
    }

    /** The same, but the znodes at this depth are not listed and appear to have no children. */
    static Walk<Children> ofChildren(Client client, int depthMax) {
        return new Walk<>(client, Walk::childrenOnly, DataUse.NONE, depthMax, null);
    }

    /** A walk that also sets a child watch on each znode. It reads each listing in one response. */
    public static Walk<Children> watching(Client client, Watcher watcher) {
        return new Walk<>(client, Walk::childrenOnly, DataUse.NONE, Integer.MAX_VALUE, watcher);
    }

    public static <T> Walk<T> of(Client client, Reader<T> reader, DataUse dataUse) {
        return new Walk<>(client, reader, dataUse, Integer.MAX_VALUE, null);
    }

    private static CompletableFuture<Children> childrenOnly(
            RequestWindow window, String path, Children children, NodeData data) {
        return CompletableFuture.completedFuture(children);
    }

    /** Makes the walk advance the progress line by 1 for each znode. */
    public Walk<T> showing(Progress line) {
        progress = line;
        return this;
    }

    /**
     * Makes the walk hold only a few pages of each listing, so that a znode may have any number of children. Siblings are then sorted only
     * within a page, and a visitor can be refused a later page of a znode that it has visited.
     */
    Walk<T> inPages() {
        inPages = true;
        return this;
    }

    /** Returns the window for further requests of the visitor. */
    public RequestWindow window() {
        return window;
    }

    /**
     * Visits the znode and all below it.
     *
     * @throws RefusedException if there is no such znode, or one cannot be read
     */
    public void run(String path, Visitor<T> visitor) throws CommandFailure, InterruptedException {
        try (window) {
            visitAll(Step.root(path), visitor);
        }
    }

    private void visitAll(Step root, Visitor<T> visitor) throws CommandFailure, InterruptedException {
        Deque<Siblings<Read<T>>> toCome = new ArrayDeque<>();
        try {
            String path = root.path();
            visit(
                    root,
                    window.stat(path).thenApply(stat -> new Read<>(existing(stat, path), null, null)),
                    visitor,
                    toCome);
        } catch (RefusedException e) {
            if (e instanceof RefusedException.NoNode) {
                throw e;
            }
            visitor.refused(root, e);
        }
        while (!toCome.isEmpty()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (visitor.isDone()) {
                return;
            }
            Siblings<Read<T>> siblings = toCome.peek();
            readAhead(toCome);
            Step step = siblings.peek();
            CompletableFuture<Read<T>> ahead = siblings.take();
            if (!siblings.hasNext()) {
                toCome.remove(); // Each entry keeps a znode to visit, so readAhead looks at a bounded number of
                // entries.
                pushNextPage(step.parent(), visitor, toCome);
            }
            try {
                visit(step, ahead, visitor, toCome);
            } catch (RefusedException.NoNode e) {
                // It is gone.
            } catch (RefusedException e) {
                visitor.refused(step, e);
            }
        }
    }

    private void visit(Step step, CompletableFuture<Read<T>> ahead, Visitor<T> visitor, Deque<Siblings<Read<T>>> toCome)
            throws CommandFailure, InterruptedException {
        Read<T> read = client.blocking().await(ahead);
        if (read.names == null) {
            read = readInTurn(step, read.stat);
        }
        progress.advance(1);
        if (!visitor.visit(step, read.node)) {
            laterPages.remove(step);
        } else if (!read.names.isEmpty()) {
            push(step, read.names, toCome);
        }
    }

    private void pushNextPage(Step parent, Visitor<T> visitor, Deque<Siblings<Read<T>>> toCome)
            throws CommandFailure, InterruptedException {
        LaterPages pages = laterPages.remove(parent);
        try {
            LaterPages.Page page = pages == null ? null : pages.next();
            if (page != null) {
                laterPages.put(parent, pages);
                toCome.addFirst(new Siblings<>(
                        parent, page.names(), path -> readAfter(page.stats().take(), path, parent.depth() + 1)));
            }
        } catch (RefusedException.NoNode e) {
            // The parent is gone, and so are its other children.
        } catch (RefusedException e) {
            visitor.refused(parent, e);
        }
    }

    /** The first page has a name unless it is the last page. */
    private Children readFirstPage(Step step, int children) throws InterruptedException {
        ChildPage page = client.blocking().await(window.page(step.path(), children, null));
        if (page.next() != null) {
            laterPages.put(
                    step, new LaterPages(client, window, step, page, laterPages.size() < STATS_AHEAD_PARENTS_MAX));
        }
        return new Children(page.names(), page.stat());
    }

    private void push(Step step, List<String> names, Deque<Siblings<Read<T>>> toCome) throws InterruptedException {
        int depth = step.depth() + 1;
        Map<String, Leaf> leaves = laterPages.containsKey(step) ? new HashMap<>() : leaves(step, names.size());
        toCome.addFirst(new Siblings<>(step, names, path -> {
            Leaf leaf = leaves.remove(path.substring(path.lastIndexOf('/') + 1));
            if (leaf == null) {
                return readAfter(window.stat(path), path, depth);
            }
            leafBytes -= leaf.heapBytes();
            return readIfSmall(path, depth, leaf.stat, leaf.data);
        }));
    }

    private CompletableFuture<Read<T>> readAfter(CompletableFuture<Optional<Stat>> stat, String path, int depth) {
        return stat.thenCompose(found -> readIfSmall(path, depth, existing(found, path), null));
    }

    private static Stat existing(Optional<Stat> stat, String path) {
        return stat.orElseThrow(() -> RefusedException.of(ErrorCode.NO_NODE.code(), OpCode.EXISTS, path));
    }

    private boolean isListed(int depth, Stat stat) {
        return watcher != null || (stat.numChildren() > 0 && depth < depthMax);
    }

    private CompletableFuture<Read<T>> readIfSmall(String path, int depth, Stat stat, NodeData data) {
        CompletableFuture<Read<T>> later = CompletableFuture.completedFuture(new Read<>(stat, null, null));
        if (dataUse != DataUse.NONE && data == null && stat.dataLength() > AHEAD_DATA_BYTES_MAX) {
            return later;
        } else if (!isListed(depth, stat)) {
            return readRest(path, new Children(List.of(), stat), data);
        } else if (stat.numChildren() > AHEAD_CHILDREN_MAX) {
            return later;
        } else if (watcher != null) {
            return listAndWatch(path, stat).thenCompose(children -> readRest(path, children, null));
        }
        return window.page(path, stat.numChildren(), null)
                .thenCompose(page ->
                        page.next() == null ? readRest(path, new Children(page.names(), page.stat()), null) : later);
    }

    private Read<T> readInTurn(Step step, Stat stat) throws CommandFailure, InterruptedException {
        String path = step.path();
        Children children;
        if (!isListed(step.depth(), stat)) {
            children = new Children(List.of(), stat);
        } else if (watcher != null) {
            children = client.blocking().await(listAndWatch(path, stat));
        } else if (inPages) {
            children = readFirstPage(step, stat.numChildren());
        } else {
            children = AllChildren.of(client, window, path, stat.numChildren());
        }
        return client.blocking().await(readRest(path, children, null));
    }

    private CompletableFuture<Children> listAndWatch(String path, Stat stat) {
        return window.list(path, stat.numChildren(), () -> client.getChildren(path, watcher), Children::names);
    }

    private CompletableFuture<Read<T>> readRest(String path, Children children, NodeData data) {
        return reader.read(window, path, children, data)
                .thenApply(node -> new Read<>(children.stat(), children.names(), node));
    }

    /** Returns, by name, the children that need no listing. Their data comes in bulk too, if their stats show that it is small. */
    private Map<String, Leaf> leaves(Step parent, int count) throws InterruptedException {
        Map<String, Leaf> leaves = new HashMap<>();
        if (watcher != null || leafBytes >= LEAF_BYTES_MAX) {
            return leaves;
        }
        Map<String, NodeData> stats = ChildStats.read(client, parent.path(), count, false);
        long dataBytes = stats.values().stream()
                .mapToLong(child -> child.stat().dataLength())
                .sum();
        Map<String, NodeData> withData = dataUse == DataUse.ALL && !stats.isEmpty() && dataBytes <= RequestWindow.BYTES
                ? ChildStats.read(client, parent.path(), count, true)
                : Map.of();
        (withData.isEmpty() ? stats : withData).forEach((name, child) -> {
            if (child.stat().numChildren() == 0) {
                Leaf leaf = new Leaf(child.stat(), withData.isEmpty() ? null : child);
                leaves.put(name, leaf);
                leafBytes += leaf.heapBytes();
            }
        });
        return leaves;
    }

    private void readAhead(Deque<Siblings<Read<T>>> toCome) {
        int left = AHEAD;
        for (Siblings<Read<T>> siblings : toCome) {
            if (left <= 0) {
                return;
            }
            left -= siblings.readAhead(left);
        }
    }
}
