package io.paddock.server.toolkit;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Scanner;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * Implements {@code zkSnapshotComparer.sh} (operations, section 7.7). For each depth, it prints the znodes whose
 * subtrees have grown or shrunk between two snapshots, in bytes or in znodes.
 */
public final class SnapshotComparison {

    private static final Options OPTIONS = new Options()
            .addRequiredOption("l", "left", true, null)
            .addRequiredOption("r", "right", true, null)
            .addRequiredOption("b", "bytes", true, null)
            .addRequiredOption("n", "nodes", true, null)
            .addOption("d", "debug", false, null)
            .addOption("i", "interactive", false, null);

    private static final String USAGE = """
            usage: java -cp <classPath> org.apache.zookeeper.server.SnapshotComparer
             -b,--bytes <BYTETHRESHOLD>   (Required) The node data delta size threshold, in bytes, for printing the node.
             -d,--debug                   Use debug output.
             -i,--interactive             Enter interactive mode.
             -l,--left <LEFT>             (Required) The left snapshot file.
             -n,--nodes <NODETHRESHOLD>   (Required) The descendant node delta size threshold, in nodes, for printing the node.
             -r,--right <RIGHT>           (Required) The right snapshot file.
            """;

    private final Console console;
    private final TextOutput out;
    private final ComparedTree left;
    private final ComparedTree right;
    private final NodeComparison nodes;
    private final String thresholds;

    private SnapshotComparison(
            Console console, ComparedTree left, ComparedTree right, long bytes, long count, CommandLine call) {
        this.console = console;
        this.out = console.out();
        this.left = left;
        this.right = right;
        this.nodes = new NodeComparison(out, left, right, bytes, count, call.hasOption('d'), call.hasOption('i'));
        this.thresholds = "Printing analysis for nodes difference larger than " + bytes
                + " bytes or node count difference larger than " + count + ".";
    }

    public static void main(String... args) {
        Console.main(SnapshotComparison::run, args);
    }

    static int run(Console console, String... args) throws Failure, IOException {
        CommandLine call;
        try {
            call = new DefaultParser().parse(OPTIONS, args);
        } catch (ParseException e) {
            console.out().text().append(USAGE);
            throw new Failure(Failure.MISUSED, e.getMessage());
        }
        long bytes = number(call, "bytes");
        long count = number(call, "nodes");
        console.out().line("Successfully parsed options!");
        Path leftFile = Path.of(call.getOptionValue('l'));
        Path rightFile = Path.of(call.getOptionValue('r'));
        ComparedTree left = read(console, leftFile);
        ComparedTree right = read(console, rightFile);
        console.out().line(left.summary());
        console.out().line(right.summary());
        new SnapshotComparison(console, left, right, bytes, count, call).compare(call.hasOption('i'));
        return Math.max(
                SnapshotSource.end(console, leftFile, left.outline().damage()),
                SnapshotSource.end(console, rightFile, right.outline().damage()));
    }

    private static long number(CommandLine call, String name) throws Failure {
        try {
            return Long.parseLong(call.getOptionValue(name));
        } catch (NumberFormatException e) {
            throw new Failure(
                    Failure.MISUSED, "--" + name + " is '" + call.getOptionValue(name) + "'; expected an integer.");
        }
    }

    private static ComparedTree read(Console console, Path file) throws Failure, IOException {
        long startNanos = System.nanoTime();
        Outline outline = SnapshotSource.read(console, file, Outline::read);
        long readNanos = System.nanoTime();
        console.progress().end();
        console.out()
                .line("Deserialized snapshot in " + file.getFileName() + " in " + seconds(readNanos - startNanos)
                        + " seconds");
        ComparedTree tree = new ComparedTree(outline);
        console.out().line("Processed data tree in " + seconds(System.nanoTime() - readNanos) + " seconds");
        console.out().flush();
        return tree;
    }

    private static String seconds(long nanos) {
        return String.format(Locale.getDefault(), "%f", nanos / 1e9);
    }

    private void compare(boolean interactive) throws IOException {
        int depths = Math.max(left.layers().count(), right.layers().count());
        if (interactive) {
            compareInteractively(depths);
        } else {
            out.line(thresholds);
            for (int depth = 0; depth < depths; depth++) {
                compareDepth(depth);
            }
        }
        out.line("All layers compared.");
    }

    private void compareDepth(int depth) throws IOException {
        out.line("Analysis for depth " + depth);
        nodes.compare(left.layers().at(depth), right.layers().at(depth));
    }

    private void compareInteractively(int depths) throws IOException {
        Scanner userInput = new Scanner(console.in(), Charset.defaultCharset());
        int depth = 0;
        while (depth < depths) {
            out.line("Current depth is " + depth);
            out.line("""
                    - Press enter to move to print current depth layer;
                    - Type a number to jump to and print all nodes at a given depth;
                    - Enter an ABSOLUTE path to print the immediate subtree of a node. Path must start with '/'.""");
            out.flush();
            if (!userInput.hasNextLine()) {
                return;
            }
            String input = userInput.nextLine();
            out.line(thresholds);
            if (input.isEmpty()) {
                compareDepth(depth++);
            } else if (input.startsWith("/")) {
                out.line("Analysis for node " + input);
                compareChildren(input);
            } else {
                int wanted = depthOf(input, depths);
                if (wanted < 0) {
                    continue;
                }
                depth = wanted;
                compareDepth(depth);
            }
            out.line("");
        }
    }

    /** Parses a depth. Prints an error and returns -1 if the input is not a valid depth. */
    private int depthOf(String input, int depths) throws IOException {
        String range = "Depth must be in range [0, " + (depths - 1) + "]";
        try {
            int depth = Integer.parseInt(input);
            if (depth >= 0 && depth < depths) {
                return depth;
            }
            out.line(range);
        } catch (NumberFormatException e) {
            out.line("Input " + input + " is not valid. " + range
                    + ". Path must be an absolute path which starts with '/'.");
            out.line("");
        }
        return -1;
    }

    private void compareChildren(String path) throws IOException {
        int[] leftChildren = left.childrenOf(path);
        int[] rightChildren = right.childrenOf(path);
        if (leftChildren == null && rightChildren == null) {
            out.line("Path " + path + " is neither found in left tree nor right tree.");
        } else {
            nodes.compare(
                    leftChildren == null ? new int[0] : leftChildren,
                    rightChildren == null ? new int[0] : rightChildren);
        }
    }
}
