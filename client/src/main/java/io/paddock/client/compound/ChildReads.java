package io.paddock.client.compound;

import io.paddock.client.ChildPage;
import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.common.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads all children of a znode, however many responses that takes. */
public final class ChildReads {

    /** These are separate requests, because a multiRead fails as a whole if its response is too large. */
    private static final int READS_IN_FLIGHT = 256;

    private ChildReads() {}

    /** Collects the names of all pages. A name can appear twice if its child is deleted and created again meanwhile. */
    public static CompletableFuture<List<String>> names(Client client, String path) {
        Steps<List<String>> result = new Steps<>(client);
        collect(client.getChildPage(path), new ArrayList<>(), result);
        return result;
    }

    private static void collect(CompletableFuture<ChildPage> next, List<String> names, Steps<List<String>> result) {
        result.after(next, page -> {
            names.addAll(page.names());
            if (page.next() == null) {
                result.complete(names);
            } else {
                collect(page.next().read(), names, result);
            }
        });
    }

    /** See {@link Client#getChildrenData}. */
    public static CompletableFuture<Map<String, NodeData>> data(Client client, String path) {
        Steps<Map<String, NodeData>> result = new Steps<>(client);
        result.after(Extensions.of(client).tryReadChildren(path, true), atOnce -> {
            if (atOnce.isPresent()) {
                result.complete(atOnce.get());
            } else {
                result.after(
                        names(client, path), names -> read(client, path, names.iterator(), new HashMap<>(), result));
            }
        });
        return result;
    }

    private static void read(
            Client client,
            String path,
            Iterator<String> names,
            Map<String, NodeData> children,
            Steps<Map<String, NodeData>> result) {
        if (!names.hasNext()) {
            result.complete(Collections.unmodifiableMap(children));
            return;
        }
        Map<String, CompletableFuture<NodeData>> reads = new LinkedHashMap<>();
        while (names.hasNext() && reads.size() < READS_IN_FLIGHT) {
            String name = names.next();
            reads.put(name, nullIfMissing(client.getData(Paths.join(path, name))));
        }
        result.after(CompletableFuture.allOf(reads.values().toArray(CompletableFuture<?>[]::new)), done -> {
            reads.forEach((name, read) -> children.compute(name, (same, earlier) -> read.join()));
            read(client, path, names, children, result);
        });
    }

    private static <T> CompletableFuture<T> nullIfMissing(CompletableFuture<T> read) {
        return read.exceptionallyCompose(failure -> Retry.is(failure, ErrorCode.NO_NODE)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
    }
}
