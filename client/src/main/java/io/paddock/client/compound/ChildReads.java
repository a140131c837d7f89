package io.paddock.client.compound;

import io.paddock.client.ChildPage;
import io.paddock.client.NodeData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads all children of a znode, using as many requests as necessary. */
public final class ChildReads {

    private static final int READS_PER_ROUND = 512;

    private ChildReads() {}

    /**
     * Collects the names of all pages. {@code children} is the approximate number of children. A name can appear twice if the child is
     * deleted and created again during the listing.
     */
    public static CompletableFuture<List<String>> names(
            Requests client, RequestWindow window, String path, int children) {
        Steps<List<String>> result = new Steps<>(client);
        collect(cursor -> window.page(path, children, cursor), null, new ArrayList<>(), result);
        return result;
    }

    private static void collect(
            Function<ChildPage.Cursor, CompletableFuture<ChildPage>> pages,
            ChildPage.Cursor cursor,
            List<String> names,
            Steps<List<String>> result) {
        result.after(pages.apply(cursor), page -> {
            names.addAll(page.names());
            if (page.next() == null) {
                result.complete(names);
            } else {
                collect(pages, page.next(), names, result);
            }
        });
    }

    /** Implements {@code Client.getChildrenData}. */
    @SuppressWarnings("FutureReturnValueIgnored") // Closing the window cannot fail.
    public static CompletableFuture<Map<String, NodeData>> data(Requests client, String path) {
        Steps<Map<String, NodeData>> result = new Steps<>(client);
        RequestWindow window = new RequestWindow(client);
        result.whenComplete((children, failure) -> window.close());
        result.after(Extensions.of(client).tryReadChildren(path, true), bulkResult -> {
            if (bulkResult.isPresent()) {
                result.complete(bulkResult.get());
            } else {
                result.after(
                        names(client, window, path, 0),
                        names -> read(window, path, names.iterator(), new HashMap<>(), result));
            }
        });
        return result;
    }

    private static void read(
            RequestWindow window,
            String path,
            Iterator<String> names,
            Map<String, NodeData> children,
            Steps<Map<String, NodeData>> result) {
        if (!names.hasNext()) {
            result.complete(Collections.unmodifiableMap(children));
            return;
        }
        Map<String, CompletableFuture<NodeData>> reads = new LinkedHashMap<>();
        while (names.hasNext() && reads.size() < READS_PER_ROUND) {
            String name = names.next();
            reads.put(name, readChild(window, Paths.join(path, name)));
        }
        result.after(CompletableFuture.allOf(reads.values().toArray(CompletableFuture<?>[]::new)), done -> {
            reads.forEach((name, read) -> children.compute(name, (same, earlier) -> read.join()));
            read(window, path, names, children, result);
        });
    }

    /** Reads one child. Completes with null if the child no longer exists. */
    private static CompletableFuture<NodeData> readChild(RequestWindow window, String path) {
        return Retry.orIfMissing(
                window.stat(path)
                        .thenCompose(stat -> stat.isPresent()
                                ? window.data(path, stat.get())
                                : CompletableFuture.completedFuture(null)),
                null);
    }
}
