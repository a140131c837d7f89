package io.paddock.server.admin.console;

import io.paddock.common.Path;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.ServerReply.DataReply;
import io.paddock.server.admin.console.SubtreeWalk.Znode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds the znodes of a subtree whose path or data contains a text, ignoring case. It streams one JSON line per match to the web console,
 * and further lines that report its progress. Owned by the AdminServer's event loop.
 *
 * <p>The text is matched literally. A regular expression could take unbounded time, and the event loop also serves health checks.
 */
final class Search implements LineStream.Source {

    private static final int MATCHES_MAX = 500;
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final int TEXT_CHARS_MAX = 200;
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int CONTEXT_CHARS = 60;
    private static final int BATCH_ZNODES = 256;

    private final Requests tree;
    private final SubtreeWalk walk;
    private final String text;
    private final boolean inPaths;
    private final boolean inData;
    private final LongSupplier nanos;
    private final long startNanos;
    private long progressNanos;
    private long searched;
    private long unreadable;
    private int matches;

    /** The limit that stopped the search early; empty if none did. */
    private String limit = "";

    /** {@code scope} is {@code path}, {@code data} or {@code both}. */
    Search(Requests tree, Path root, String text, String scope, LongSupplier nanos) {
        if (text.isEmpty() || text.length() > TEXT_CHARS_MAX) {
            throw Refusal.bad("The search text must have 1 to " + TEXT_CHARS_MAX + " characters.");
        } else if (!List.of("path", "data", "both").contains(scope)) {
            throw Refusal.bad("in must be path, data or both, not \"" + scope + "\".");
        }
        this.tree = tree;
        this.walk = new SubtreeWalk(tree, root, path -> true);
        this.text = foldCase(text);
        this.inPaths = !scope.equals("data");
        this.inData = !scope.equals("path");
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
        this.progressNanos = startNanos;
    }

    @Override
    public boolean hasNext() {
        return limit.isEmpty() && walk.hasNext();
    }

    @Override
    public CompletableFuture<String> next() {
        return walk.next(BATCH_ZNODES)
                .thenCompose(znodes ->
                        Requests.all(znodes.stream().map(this::examine).toList()))
                .thenApply(lines -> String.join("", lines) + progress());
    }

    private CompletableFuture<String> examine(Znode znode) {
        searched++;
        unreadable += znode.stat() == null ? 1 : 0;
        if (!inData || znode.dataBytes() == 0) {
            return CompletableFuture.completedFuture(match(znode.path(), null));
        }
        return tree.send(new GetData(znode.path(), false)).handle((reply, failure) -> {
            if (failure == null) {
                return match(znode.path(), ((DataReply) reply).data());
            }
            unreadable += SubtreeWalk.isDenied(failure) ? 1 : 0;
            return "";
        });
    }

    /** Returns the JSON line for a znode that matches, or an empty string if it does not match. */
    private String match(Path znode, byte[] data) {
        String path = znode.toString();
        // A match must overlap the last path segment. Otherwise all descendants of a match would match too.
        int inPath = inPaths ? foldCase(path).indexOf(text, path.lastIndexOf('/') + 2 - text.length()) : -1;
        List<String> excerpt = data == null ? null : excerpt(new String(data, StandardCharsets.UTF_8));
        if (inPath < 0 && excerpt == null) {
            return "";
        } else if (++matches > MATCHES_MAX) {
            limit = "matches";
            return "";
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("at", inPath);
        fields.put("excerpt", excerpt);
        return LineStream.line(fields);
    }

    /** Returns the text before the first match, the match, and the text after it; null if there is no match. */
    private List<String> excerpt(String data) {
        int start = foldCase(data).indexOf(text);
        if (start < 0) {
            return null;
        }
        int end = start + text.length();
        int from = Math.max(0, start - CONTEXT_CHARS);
        int to = Math.min(data.length(), end + CONTEXT_CHARS);
        return List.of(
                (from > 0 ? "…" : "") + data.substring(from, start),
                data.substring(start, end),
                data.substring(end, to) + (to < data.length() ? "…" : ""));
    }

    private String progress() {
        long nowNanos = nanos.getAsLong();
        if (hasNext() && nowNanos - startNanos >= NANOS_MAX) {
            limit = "time";
        }
        if (hasNext() && nowNanos - progressNanos < PROGRESS_NANOS) {
            return "";
        }
        progressNanos = nowNanos;
        return LineStream.line(Map.of("searched", searched, "unreadable", unreadable, "limit", limit));
    }

    /** Unlike {@link String#toLowerCase}, this keeps every character at its index. */
    private static String foldCase(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = Character.toLowerCase(Character.toUpperCase(chars[i]));
        }
        return new String(chars);
    }
}
