package io.paddock.client.cli.subtree;

import io.paddock.client.ChildPage;
import io.paddock.client.Client;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Visits a subtree, each znode after its children and siblings in any order. Its memory grows with the depth of the tree, but not with the number
 * of children. A znode that vanishes meanwhile is skipped.
 *
 * <p>The walk has a stack of znodes that need listing. Each round reads one page for several of them, and then the stats of the listed children. A
 * child without children is visited at once. The others go on the stack, above the next pages of their parents.
 *
 * <p>Owned by the thread that runs it.
 */
final class PostOrderWalk {

    private static final int ROUND_PAGES = 64;
    private static final int ROUND_CHILDREN = 1_000;
    private static final int STATS_IN_FLIGHT = 256;

    /** Limits the paths of one round's pages, and separately those of the stats in flight. */
    private static final int PATH_CHARS_MAX = 256 << 10;

    interface Visitor {

        /** The totals of the node are complete. */
        void visit(Node node, String path) throws CommandFailure, InterruptedException;

        /** The walk skips a znode that it cannot read, with its subtree, unless this throws. */
        void refused(String path, RefusedException failure);

        /** True ends the walk. */
        boolean isDone();
    }

    /** A znode with the totals of its subtree. It keeps only its name, because the paths of a deep tree take quadratic memory. */
    static final class Node {
        private final Node parent;
        private final String name;
        final int depth;
        long znodes = 1;
        long dataBytes;
        long nameChars;

        /** Counts the children that are not visited yet, plus 1 until the listing ends. */
        private int unfinished = 1;

        private int childCount;
        private boolean skipped;
        private boolean hasOnlyLeaves;

        /** Null before the first page. */
        private ChildPage.Cursor cursor;

        private Node(Node parent, String name) {
            this.parent = parent;
            this.name = name;
            this.depth = parent == null ? 0 : parent.depth + 1;
            this.nameChars = name.length();
        }

        private String path() {
            Deque<String> names = new ArrayDeque<>();
            Node at = this;
            for (; at.parent != null; at = at.parent) {
                names.push(at.name);
            }
            return names.isEmpty() ? at.name : Step.join(at.name, String.join("/", names));
        }
    }

    private record Read<T>(Node node, String path, CompletableFuture<T> result) {}

    private final Client client;
    private final boolean needsDataBytes;
    private final Visitor visitor;
    private final Deque<Node> stack = new ArrayDeque<>();
    private final Deque<Read<Optional<Stat>>> stats = new ArrayDeque<>();
    private final List<Node> parentsFound = new ArrayList<>();
    private long statPathChars;

    /** @param needsDataBytes if false, the walk may visit leaves without reading them */
    PostOrderWalk(Client client, boolean needsDataBytes, Visitor visitor) {
        this.client = client;
        this.needsDataBytes = needsDataBytes;
        this.visitor = visitor;
    }

    /** @throws RefusedException.NoNode if the znode does not exist */
    void run(String path) throws CommandFailure, InterruptedException {
        stack.push(new Node(null, path));
        while (!stack.isEmpty() && !visitor.isDone()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Deque<Read<ChildPage>> pages = requestPages();
            while (!pages.isEmpty()) {
                takePage(pages.remove());
            }
            while (!stats.isEmpty()) {
                takeStat();
            }
            parentsFound.forEach(stack::push);
            parentsFound.clear();
        }
    }

    private Deque<Read<ChildPage>> requestPages() {
        Deque<Read<ChildPage>> pages = new ArrayDeque<>();
        long children = 0;
        long chars = 0;
        while (!stack.isEmpty() && pages.size() < ROUND_PAGES && children < ROUND_CHILDREN && chars < PATH_CHARS_MAX) {
            Node node = stack.pop();
            String path = node.path();
            pages.add(new Read<>(node, path, node.cursor == null ? client.getChildPage(path) : node.cursor.read()));
            children += node.cursor == null ? node.childCount : ROUND_CHILDREN;
            chars += path.length();
        }
        return pages;
    }

    private void takePage(Read<ChildPage> read) throws CommandFailure, InterruptedException {
        Node node = read.node;
        ChildPage page;
        try {
            page = client.blocking().await(read.result);
            if (page.next() != null && !needsDataBytes && !node.hasOnlyLeaves) {
                node.hasOnlyLeaves = hasOnlyLeaves(read.path);
            }
        } catch (RefusedException e) {
            if (e instanceof RefusedException.NoNode && node.parent == null && node.cursor == null) {
                throw e;
            }
            skip(read, e);
            return;
        }
        if (node.cursor == null) {
            node.dataBytes = page.stat().dataLength();
        }
        node.cursor = page.next();
        if (node.cursor != null) {
            stack.push(node);
            if (node.hasOnlyLeaves) {
                // Requested now, the next page need not wait for the visitor's writes.
                CompletableFuture<ChildPage> next = node.cursor.read();
                node.cursor = () -> next;
            }
        }
        for (String name : page.names()) {
            takeChild(new Node(node, name), Step.join(read.path, name));
        }
        if (node.cursor == null) {
            finish(node, read.path);
        }
    }

    /** Only for a server with paging, which counts descendants in constant time. ZooKeeper scans its whole tree. */
    private boolean hasOnlyLeaves(String path) throws InterruptedException {
        CompletableFuture<Optional<Stat>> stat = client.exists(path);
        int descendants = client.blocking().getAllChildrenNumber(path);
        return client.blocking().await(stat).map(Stat::numChildren).orElse(-1) == descendants;
    }

    private void takeChild(Node child, String path) throws CommandFailure, InterruptedException {
        child.parent.unfinished++;
        if (child.parent.hasOnlyLeaves) {
            finish(child, path);
            return;
        }
        stats.add(new Read<>(child, path, client.exists(path)));
        statPathChars += path.length();
        if (stats.size() >= STATS_IN_FLIGHT || statPathChars >= PATH_CHARS_MAX) {
            for (int half = (stats.size() + 1) / 2; half > 0; half--) { // So that requests leave in batches.
                takeStat();
            }
        }
    }

    private void takeStat() throws CommandFailure, InterruptedException {
        Read<Optional<Stat>> read = stats.remove();
        statPathChars -= read.path.length();
        Node node = read.node;
        Optional<Stat> stat;
        try {
            stat = client.blocking().await(read.result);
        } catch (RefusedException e) {
            skip(read, e);
            return;
        }
        node.skipped = stat.isEmpty();
        node.childCount = stat.map(Stat::numChildren).orElse(0);
        node.dataBytes = stat.map(Stat::dataLength).orElse(0);
        if (node.childCount > 0) {
            parentsFound.add(node);
        } else {
            finish(node, read.path);
        }
    }

    private void skip(Read<?> read, RefusedException failure) throws CommandFailure, InterruptedException {
        if (!(failure instanceof RefusedException.NoNode)) {
            visitor.refused(read.path, failure);
        }
        read.node.skipped = true;
        finish(read.node, read.path);
    }

    /** Ends the listing of a znode. Visits it if its children are visited, and then each ancestor that waited only for it. */
    private void finish(Node listed, String path) throws CommandFailure, InterruptedException {
        int pathLength = path.length();
        for (Node node = listed; node != null && --node.unfinished == 0; node = node.parent) {
            if (!node.skipped) {
                visitor.visit(node, path.substring(0, Math.max(1, pathLength)));
                if (node.parent != null) {
                    node.parent.znodes += node.znodes;
                    node.parent.dataBytes += node.dataBytes;
                    node.parent.nameChars += node.nameChars;
                }
            }
            pathLength -= 1 + node.name.length();
        }
    }
}
