package io.paddock.server.policy;

import io.paddock.common.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the actions of each client by path, in bounded memory. A path that is too deep, or has too many siblings, is truncated: it is
 * counted in the {@code below} row of its nearest recorded ancestor. As the memory fills, new paths are truncated earlier, so that the
 * remaining memory goes to new clients and top-level znodes.
 *
 * <p>Owned by its {@link PolicyGuard}.
 */
public final class Observations {
    /** If {@code below} is true, the row represents the descendants of the path that have no row of their own. */
    public record Row(List<String> identities, String path, boolean below, List<Action> actions, long count) {
        /** Returns the sum of this row and another row of the same client and path. */
        public Row plus(Row other) {
            List<Action> both = Stream.concat(actions.stream(), other.actions.stream())
                    .distinct()
                    .sorted()
                    .toList();
            return new Row(identities, path, below, both, count + other.count);
        }
    }

    /** A table is {@code incomplete} if a client or a top-level znode is missing, or if a path was truncated for lack of memory. */
    public record Table(List<Row> rows, boolean incomplete) {}

    private static final int DEPTH_MAX = 4;
    private static final int TOP_LEVEL_MAX = 1024;
    private static final int CHILDREN_MAX = 32;
    private static final int PATH_BYTES_MAX = 512;
    /** The heap size of a node or a string, excluding its text. */
    private static final int ENTRY_BYTES = 112;

    private final Map<List<String>, PathNode> clients = new LinkedHashMap<>();
    private final long bytesMax;
    private long bytes;
    private boolean incomplete;

    Observations(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the trie of a client, or null if there is no memory for it. */
    PathNode trieOf(List<String> identities) {
        PathNode trie = clients.get(identities);
        if (trie == null && hasMemory(0)) {
            trie = new PathNode();
            clients.put(identities, trie);
            bytes += ENTRY_BYTES
                    + identities.stream()
                            .mapToLong(name -> ENTRY_BYTES + 2L * name.length())
                            .sum();
        }
        return trie;
    }

    /** Counts the action in the client's trie. Returns true if the row did not have this action yet. Truncated paths share a row. */
    boolean record(PathNode trie, Action action, Path path, boolean sequential) {
        if (trie == null) {
            return false;
        }
        PathNode node = trie;
        int slash = 0;
        int knownEnd = PathNode.knownEnd(path, sequential);
        for (int depth = 0; slash < knownEnd && depth < DEPTH_MAX; depth++) {
            int end = PathNode.componentEnd(path.utf8(), slash);
            PathNode child = node.child(path.utf8(), slash + 1, end);
            if (child == null) {
                boolean fits = end > slash + 1
                        && end <= PATH_BYTES_MAX
                        && node.childCount() < (depth == 0 ? TOP_LEVEL_MAX : CHILDREN_MAX);
                if (!fits || !hasMemory(depth)) {
                    incomplete |= depth == 0;
                    break;
                }
                child = node.addChild(path.utf8(), slash + 1, end);
                bytes += ENTRY_BYTES + end; // A report contains the whole path.
            }
            node = child;
            slash = end;
        }
        int before = node.here | node.below;
        if (PathNode.isReached(path, sequential, slash)) {
            node.here |= action.bit();
            node.countHere++;
        } else {
            node.below |= action.bit();
            node.countBelow++;
        }
        return (before & action.bit()) == 0;
    }

    private boolean hasMemory(int depth) {
        boolean has = bytes < bytesMax - depth * bytesMax / (2 * DEPTH_MAX);
        incomplete |= !has;
        return has;
    }

    Table table() {
        List<Row> rows = new ArrayList<>();
        clients.forEach((identities, trie) -> addRows(identities, Path.ROOT, trie, rows));
        return new Table(rows, incomplete);
    }

    private static void addRows(List<String> identities, Path path, PathNode node, List<Row> rows) {
        if (node.here != 0) {
            rows.add(new Row(identities, path.toString(), false, actions(node.here), node.countHere));
        }
        if (node.below != 0) {
            rows.add(new Row(identities, path.toString(), true, actions(node.below), node.countBelow));
        }
        node.children().forEach(child -> addRows(identities, path.child(child.name()), child, rows));
    }

    private static List<Action> actions(int bits) {
        return Stream.of(Action.values())
                .filter(action -> (bits & action.bit()) != 0)
                .toList();
    }
}
