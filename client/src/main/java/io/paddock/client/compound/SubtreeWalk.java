package io.paddock.client.compound;

import io.paddock.client.ChildPage;
import io.paddock.client.RefusedException;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/**
 * Lists a subtree in post-order: each znode follows its children, and siblings come in any order. Memory use grows with the depth of the
 * tree, but not with the number of children. A znode that is deleted during the walk is skipped.
 *
 * <p>The walk proceeds in <i>rounds</i>, each of which is one group of pipelined reads. It keeps a stack of znodes whose children still
 * have to be listed. One round reads a page of child names for several of these znodes, and the following rounds read the stats of the
 * listed children. A znode is <i>finished</i>, and returned to the caller, when its whole subtree has been visited. A leaf is therefore
 * finished at once. The other children are pushed onto the stack, so they are listed before the next pages of their parents.
 *
 * <p>Not thread-safe: a round may start only when the previous round has completed.
 */
public final class SubtreeWalk {

    private static final int ROUND_PAGES = 64;
    private static final int ROUND_CHILDREN = 1_000;
    private static final int ROUND_STATS = 512;
    private static final int ROUND_PATH_CHARS = 256 << 10;

    /** A znode with the totals of its subtree. It stores only its name, because the full paths of a deep tree would need quadratic memory. */
    public static final class Node {
        private final Node parent;
        private final String name;
        private final int depth;
        private final int pathChars;
        private long znodes = 1;
        private long dataBytes;
        private long nameChars;

        /** The number of unfinished children, plus 1 while the znode's own listing is incomplete. */
        private int unfinished = 1;

        private int childCount;
        private boolean hasOnlyLeaves;

        /** The server's error if it refused to read the znode; otherwise null. */
        private RefusedException refusal;

        private boolean vanished;

        /** The cursor for the next page of children; null before the first page. */
        private ChildPage.Cursor cursor;

        private Node(Node parent, String name) {
            this.parent = parent;
            this.name = name;
            this.depth = parent == null ? 0 : parent.depth + 1;
            this.pathChars = (parent == null ? 0 : parent.pathChars + 1) + name.length();
            this.nameChars = name.length();
        }

        public String path() {
            Deque<String> names = new ArrayDeque<>();
            Node at = this;
            for (; at.parent != null; at = at.parent) {
                names.push(at.name);
            }
            return names.isEmpty() ? at.name : Paths.join(at.name, String.join("/", names));
        }

        int pathChars() {
            return pathChars;
        }

        /** Returns the depth below the root of the walk, which has depth 0. */
        public int depth() {
            return depth;
        }

        public long znodes() {
            return znodes;
        }

        public long dataBytes() {
            return dataBytes;
        }

        public long nameChars() {
            return nameChars;
        }

        /** Returns why the znode could not be read, or null. Such a znode is missing from the totals of its ancestors. */
        public RefusedException refusal() {
            return refusal;
        }
    }

    private record Read<T>(Node node, CompletableFuture<T> result) {}

    private final Requests client;
    private final RequestWindow window;
    private final boolean needsDataBytes;
    private final Deque<Node> toList = new ArrayDeque<>();
    private final Deque<Node> toStat = new ArrayDeque<>();
    private List<Node> finished;

    /** @param needsDataBytes if false, the walk may finish leaves without reading them */
    public SubtreeWalk(Requests client, String path, boolean needsDataBytes) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.needsDataBytes = needsDataBytes;
        toList.push(new Node(null, path));
    }

    public boolean hasNext() {
        return !toList.isEmpty() || !toStat.isEmpty();
    }

    /**
     * Runs a round, and returns the znodes that it finished. The list may be empty. The first round fails with {@code NO_NODE} if the root
     * is missing.
     */
    public CompletableFuture<List<Node>> next() {
        finished = new ArrayList<>();
        return toStat.isEmpty() ? collect(readPages(), this::onPage) : collect(readStats(), this::onStat);
    }

    private List<Read<ChildPage>> readPages() {
        List<Read<ChildPage>> pages = new ArrayList<>();
        long children = 0;
        long chars = 0;
        while (!toList.isEmpty()
                && pages.size() < ROUND_PAGES
                && children < ROUND_CHILDREN
                && chars < ROUND_PATH_CHARS) {
            Node node = toList.pop();
            String path = node.path();
            CompletableFuture<ChildPage> page =
                    window.page(path, node.cursor == null ? node.childCount : ROUND_CHILDREN, node.cursor);
            pages.add(new Read<>(node, page.thenCompose(read -> checkForLeaves(node, path, read))));
            children += node.cursor == null ? node.childCount : ROUND_CHILDREN;
            chars += path.length();
        }
        return pages;
    }

    /**
     * Checks whether all children are leaves. The check runs only if the server supports paging, because such a server counts descendants
     * in constant time. ZooKeeper would scan its whole tree.
     */
    private CompletableFuture<ChildPage> checkForLeaves(Node node, String path, ChildPage page) {
        if (page.next() == null || needsDataBytes || node.hasOnlyLeaves) {
            return CompletableFuture.completedFuture(page);
        }
        return client.exists(path).thenCombine(client.getAllChildrenNumber(path), (stat, descendants) -> {
            node.hasOnlyLeaves = stat.isPresent() && stat.get().numChildren() == descendants;
            return page;
        });
    }

    private List<Read<Optional<Stat>>> readStats() {
        List<Read<Optional<Stat>>> stats = new ArrayList<>();
        long chars = 0;
        while (!toStat.isEmpty() && stats.size() < ROUND_STATS && chars < ROUND_PATH_CHARS) {
            Node node = toStat.remove();
            String path = node.path();
            stats.add(new Read<>(node, window.stat(path)));
            chars += path.length();
        }
        return stats;
    }

    private <T> CompletableFuture<List<Node>> collect(List<Read<T>> reads, BiConsumer<Node, T> handler) {
        return CompletableFuture.allOf(reads.stream().map(Read::result).toArray(CompletableFuture<?>[]::new))
                .handle((all, anyFailure) -> {
                    for (Read<T> read : reads) {
                        try {
                            handler.accept(read.node, read.result.join());
                        } catch (CompletionException e) {
                            skip(read.node, e);
                        }
                    }
                    return finished;
                });
    }

    private void onPage(Node node, ChildPage page) {
        if (node.cursor == null) {
            node.dataBytes = page.stat().dataLength();
        }
        node.cursor = page.next();
        for (String name : page.names()) {
            node.unfinished++;
            if (node.hasOnlyLeaves) {
                finish(new Node(node, name));
            } else {
                toStat.add(new Node(node, name));
            }
        }
        if (node.cursor == null) {
            finish(node);
        } else {
            toList.push(node);
        }
    }

    private void onStat(Node node, Optional<Stat> stat) {
        node.vanished = stat.isEmpty();
        node.childCount = stat.map(Stat::numChildren).orElse(0);
        node.dataBytes = stat.map(Stat::dataLength).orElse(0);
        if (node.childCount > 0) {
            toList.push(node);
        } else {
            finish(node);
        }
    }

    private void skip(Node node, CompletionException failure) {
        if (!(failure.getCause() instanceof RefusedException refusal)) {
            throw failure;
        }
        if (!(refusal instanceof RefusedException.NoNode)) {
            node.refusal = refusal;
        } else if (node.parent == null && node.cursor == null) {
            throw failure;
        } else {
            node.vanished = true;
        }
        finish(node);
    }

    /**
     * Records that the listing of a znode is complete. If all its children are finished, the znode is finished too. The same then applies
     * to each ancestor that was waiting only for this znode.
     */
    private void finish(Node listed) {
        for (Node node = listed; node != null && --node.unfinished == 0; node = node.parent) {
            if (node.vanished) {
                continue;
            }
            finished.add(node);
            if (node.parent != null && node.refusal == null) {
                node.parent.znodes += node.znodes;
                node.parent.dataBytes += node.dataBytes;
                node.parent.nameChars += node.nameChars;
            }
        }
    }
}
