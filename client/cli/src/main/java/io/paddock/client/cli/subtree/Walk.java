package io.paddock.client.cli.subtree;

import io.paddock.client.ChildPage;
import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.CommandFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Goes through a subtree, parents before their children and siblings by name, and reads ahead: so many znodes that come next
 * are asked for at once, so that a large tree takes as long as its bytes and not as its round trips. Only what is to come is
 * kept, and of that mostly the names. A znode that vanishes meanwhile is passed over.
 *
 * <p>Owned by the thread that runs it.
 *
 * @param <T> what is read of each znode
 */
public final class Walk<T> {

    private static final int AHEAD = 128;

    /** While waiting leaves take more heap than this, the walk fetches no more of them in bulk. */
    private static final int LEAF_BYTES_MAX = 8 << 20;

    private static final int LEAF_OVERHEAD_BYTES = 200;

    private final Client client;
    private final Function<String, CompletableFuture<Optional<T>>> aheadReader;
    private final BlockingReader<T> reader;
    private final Function<T, List<String>> names;
    private final KeptLists<T> lists;
    private final int ahead;

    /** Reads the rest of a leaf whose stat came with those of its siblings; null if every znode needs its own read. */
    private BiFunction<String, NodeData, CompletableFuture<T>> leafReader;

    private boolean withLeafData;

    /** The heap of the leaves that wait for their turn. */
    private long leafBytes;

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

    /** Reads a znode whose turn has come. */
    private interface BlockingReader<T> {
        T read(String path) throws CommandFailure, InterruptedException;
    }

    /** @param aheadReader gives an empty result for a znode that only {@code reader} can read */
    private Walk(
            Client client,
            Function<String, CompletableFuture<Optional<T>>> aheadReader,
            BlockingReader<T> reader,
            Function<T, List<String>> names,
            int ahead) {
        this.client = client;
        this.aheadReader = aheadReader;
        this.reader = reader;
        this.names = names;
        this.lists = new KeptLists<>(node -> names.apply(node).size());
        this.ahead = ahead;
    }

    /** A walk that reads the children of each znode, with its stat. */
    public static Walk<Children> ofChildren(Client client) {
        return paged(client, (path, children) -> children, Children::names, AHEAD);
    }

    /** A walk that reads what the function does, so many znodes ahead. */
    public static <T> Walk<T> of(
            Client client, Function<String, CompletableFuture<T>> reader, Function<T, List<String>> names, int ahead) {
        return new Walk<>(
                client,
                path -> reader.apply(path).thenApply(Optional::of),
                path -> client.blocking().await(reader.apply(path)),
                names,
                ahead);
    }

    /** A walk that lists the children in pages, and passes them to the function. A list of several pages is not read ahead. */
    static <T> Walk<T> paged(
            Client client,
            BiFunction<String, CompletableFuture<Children>, CompletableFuture<T>> reader,
            Function<T, List<String>> names,
            int ahead) {
        Walk<T> walk = new Walk<>(
                client,
                path -> {
                    CompletableFuture<ChildPage> first = client.getChildPage(path);
                    return reader.apply(path, first.thenApply(page -> new Children(page.names(), page.stat())))
                            .thenCombine(
                                    first, (node, page) -> page.next() == null ? Optional.of(node) : Optional.empty());
                },
                path -> client.blocking()
                        .await(reader.apply(path, CompletableFuture.completedFuture(AllChildren.of(client, path)))),
                names,
                ahead);
        walk.leafReader = (path, leaf) ->
                reader.apply(path, CompletableFuture.completedFuture(new Children(List.of(), leaf.stat())));
        return walk;
    }

    /** Lets the data of leaves come with their stats, where the server offers that. */
    void readLeavesWithData(BiFunction<String, NodeData, CompletableFuture<T>> withData) {
        leafReader = withData;
        withLeafData = true;
    }

    /**
     * Visits the znode and all below it.
     *
     * @throws RefusedException if there is no such znode, or one cannot be read
     */
    public void run(String path, Visitor<T> visitor) throws CommandFailure, InterruptedException {
        Step root = Step.root(path);
        Deque<Siblings<Optional<T>>> toCome = new ArrayDeque<>();
        try {
            visit(root, reader.read(path), visitor, toCome);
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
            Siblings<Optional<T>> siblings = toCome.peek();
            if (!siblings.hasNext()) {
                toCome.remove();
                continue;
            }
            readAhead(toCome);
            Step step = siblings.peek();
            try {
                visit(step, inTurn(step, siblings.take()), visitor, toCome);
            } catch (RefusedException.NoNode e) {
                // It is gone.
            } catch (RefusedException e) {
                visitor.refused(step, e);
            }
        }
    }

    private T inTurn(Step step, CompletableFuture<Optional<T>> readAhead) throws CommandFailure, InterruptedException {
        Optional<T> kept = client.blocking().await(readAhead);
        kept.ifPresent(lists::release);
        return kept.isPresent() ? kept.get() : reader.read(step.path());
    }

    private void visit(Step step, T node, Visitor<T> visitor, Deque<Siblings<Optional<T>>> toCome)
            throws CommandFailure, InterruptedException {
        if (visitor.visit(step, node)) {
            List<String> below = names.apply(node);
            if (below.isEmpty()) {
                return; // Most have none: nothing is kept for them.
            }
            Map<String, NodeData> leaves = leaves(step, below.size());
            toCome.addFirst(new Siblings<>(step, below, path -> {
                NodeData leaf = leaves.remove(path.substring(path.lastIndexOf('/') + 1));
                if (leaf == null) {
                    return aheadReader.apply(path).thenApply(read -> read.flatMap(lists::keep));
                }
                leafBytes -= heapBytes(leaf);
                return leafReader.apply(path, leaf).thenApply(Optional::of);
            }));
        }
    }

    /** Returns, by name, the children that need no listing. */
    private Map<String, NodeData> leaves(Step parent, int children) throws InterruptedException {
        Map<String, NodeData> leaves = new HashMap<>();
        if (leafReader != null && leafBytes < LEAF_BYTES_MAX) {
            ChildStats.read(client, parent.path(), children, withLeafData).forEach((name, child) -> {
                if (child.stat().numChildren() == 0) {
                    leaves.put(name, child);
                    leafBytes += heapBytes(child);
                }
            });
        }
        return leaves;
    }

    private static int heapBytes(NodeData leaf) {
        return LEAF_OVERHEAD_BYTES + (leaf.data() == null ? 0 : leaf.data().length);
    }

    private void readAhead(Deque<Siblings<Optional<T>>> toCome) {
        int left = ahead;
        for (Siblings<Optional<T>> siblings : toCome) {
            if (left <= 0) {
                return;
            }
            left -= siblings.readAhead(left);
        }
    }
}
