package io.paddock.client.cli.subtree;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.UnreadableZnodes;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import io.paddock.client.compound.SubtreeWalk;
import java.util.Comparator;
import java.util.PriorityQueue;

/** {@code du}: shows how many znodes and bytes of data each subtree holds. */
public final class DuCommand implements Command {

    /**
     * The approximate size of a znode in a server's heap, excluding its name and data. Without this overhead, a subtree with millions of
     * empty znodes would rank last.
     */
    private static final int ZNODE_BYTES = 100;

    /** The size of one output line in the shell's heap, excluding the characters of its path. */
    private static final int LINE_BYTES = 100;

    private static final Comparator<Total> TREE_ORDER = (one, other) -> comparePaths(one.path, other.path);

    private static final Comparator<Total> LARGEST_FIRST =
            Comparator.comparingLong(Total::heapBytes).reversed().thenComparing(TREE_ORDER);

    private static final CommandSpec SPEC = CommandSpec.of(
                    "du", "[-d depth] [-n count] path", "Shows how many znodes and bytes each subtree holds.")
            .value("d", "Maximum depth of the subtrees to list; default 1")
            .value("n", "Lists the total and only this many subtrees, the largest first")
            .examples("du /", "du -d 2 /app", "du -n 10 -d 3 /")
            .ours()
            .needs(1);

    private record Total(String path, long nodes, long bytes, long heapBytes) implements View {

        @Override
        public String text(Style style) {
            return String.format("%10d bytes  %8d znodes  %s%n", bytes, nodes, path);
        }

        @Override
        public Object json() {
            return Fields.of("path", path).and("bytes", bytes).and("nodes", nodes);
        }
    }

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        int depthMax = in.number("d", 1);
        int countMax = in.number("n", Integer.MAX_VALUE);
        if (countMax < 0) {
            throw new CommandFailure("-n must be 0 or more, not " + countMax + ".");
        }
        Comparator<Total> order = in.value("n") == null ? TREE_ORDER : LARGEST_FIRST;
        Output output = in.pagedOutput();
        UnreadableZnodes unreadable = new UnreadableZnodes(output);
        PriorityQueue<Total> lastFirst = new PriorityQueue<>(order.reversed());
        long bytesLeft = Runtime.getRuntime().maxMemory() / 4 * 3;
        SubtreeWalk walk = new SubtreeWalk(in.client(), in.path(), true);
        Progress progress = in.progress(in.path());
        while (walk.hasNext() && !output.isBroken()) {
            for (SubtreeWalk.Node node : in.blocking().await(walk.next())) {
                progress.advance(1);
                if (node.refusal() != null) {
                    unreadable.report(node.path());
                } else if (node.depth() <= depthMax) {
                    long heapBytes = node.dataBytes() + node.nameChars() + ZNODE_BYTES * node.znodes();
                    Total total = new Total(node.path(), node.znodes(), node.dataBytes(), heapBytes);
                    lastFirst.add(total);
                    bytesLeft -= LINE_BYTES + total.path.length();
                    if (lastFirst.size() - 1 > countMax) {
                        bytesLeft += LINE_BYTES + lastFirst.remove().path.length();
                    }
                }
                if (bytesLeft < 0) {
                    throw new CommandFailure(
                            "More than " + lastFirst.size() + " subtrees do not fit into the shell's heap.",
                            "du -n 10 PATH lists only the largest.");
                }
            }
        }
        lastFirst.stream().sorted(order).forEach(output::show);
        unreadable.failIfAny();
    }

    /** Compares paths in tree order: a parent comes directly before its subtree, and siblings are ordered by name. */
    private static int comparePaths(String one, String other) {
        for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
            char a = one.charAt(i);
            char b = other.charAt(i);
            if (a != b) {
                return a == '/' ? -1 : b == '/' ? 1 : a - b;
            }
        }
        return one.length() - other.length();
    }
}
