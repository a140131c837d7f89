package io.paddock.server.toolkit;

import io.paddock.client.cli.output.Json;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Implements {@code zkSnapshotRecursiveSummaryToolkit.sh} (operations, section 7.8). It prints the number of znodes and
 * bytes below each znode that has children.
 */
public final class SnapshotSummary {

    private static final String USAGE = """
            USAGE:


            SnapshotRecursiveSummary  <snapshot_file>  <starting_node>  <max_depth>


            snapshot_file:    path to the zookeeper snapshot
            starting_node:    the path in the zookeeper tree where the traversal should begin
            max_depth:        defines the depth where the tool still writes to the output. 0 means there is no depth limit, \
            every non-leaf node's stats will be displayed, 1 means it will only contain the starting node's and it's \
            children's stats, 2 ads another level and so on. This ONLY affects the level of details displayed, NOT the \
            calculation.""";

    private SnapshotSummary() {}

    public static void main(String... args) {
        // The arguments and usage text must match ZooKeeper's tool, so --json is not an argument. bin/paddock passes it
        // in an environment variable, and paddock.cmd in a system property.
        boolean json = Boolean.getBoolean("paddock.summary.json")
                || !System.getenv().getOrDefault("PADDOCK_SUMMARY_JSON", "").isEmpty();
        Console.main((console, arguments) -> run(console, json, arguments), args);
    }

    static int run(Console console, String... args) throws Failure, IOException {
        return run(console, /* json= */ false, args);
    }

    private static int run(Console console, boolean json, String[] args) throws Failure, IOException {
        if (args.length != 3) {
            throw new Failure(Failure.MISUSED, USAGE);
        }
        int depth;
        try {
            depth = Integer.parseInt(args[2]);
        } catch (NumberFormatException e) {
            throw new Failure(Failure.MISUSED, USAGE);
        }
        Path file = Path.of(args[0]);
        Outline tree = SnapshotSource.read(console, file, Outline::read);
        int first = tree.find(args[1]);
        if (first == Outline.NONE) {
            throw new Failure(Failure.FAILED, "There is no znode " + args[1] + " in " + file);
        }
        console.beginOutput("Writing", tree.size());
        write(console.out(), tree, first, args[1], depth, json);
        return SnapshotSource.end(console, file, tree.damage());
    }

    private static void write(TextOutput out, Outline tree, int first, String path, int depth, boolean json)
            throws IOException {
        new TreeWalk(tree).from(first, path, (node, nodePath, level) -> {
            if (!tree.hasChildren(node) || (depth != 0 && level > depth)) {
                return false;
            }
            if (json) {
                out.text().append(jsonLine(tree, node, nodePath));
                out.written();
            } else {
                String tab = "--".repeat(level);
                out.line(tab + " " + nodePath);
                out.line(tab + "   children: " + tree.descendants(node));
                out.line(tab + "   data: " + tree.bytes(node));
            }
            // Leaves are not shown, so there is no need to order them.
            return (depth == 0 || level < depth) && tree.hasGrandchildren(node);
        });
        if (!json) {
            out.line("");
        }
    }

    private static String jsonLine(Outline tree, int node, String path) {
        record Subtree(String path, long descendants, long bytes) {}
        return Json.asciiLine(new Subtree(path, tree.descendants(node), tree.bytes(node)));
    }
}
