package io.paddock.benchmarks.cli;

import io.paddock.benchmarks.FaultMatrix;
import io.paddock.benchmarks.FaultWaves;
import io.paddock.benchmarks.GreedyClientBenchmark;
import io.paddock.benchmarks.RollingRestartBenchmark;
import io.paddock.benchmarks.ServerBenchmark;
import io.paddock.benchmarks.TreeFootprint;
import io.paddock.benchmarks.client.MillionChildren;
import io.paddock.benchmarks.history.HistoryBenchmark;
import io.paddock.benchmarks.large.LargeTreeBenchmark;
import io.paddock.benchmarks.report.Chart;
import io.paddock.benchmarks.report.ReleaseComparison;
import io.paddock.benchmarks.sessions.SessionSurvival;
import io.paddock.benchmarks.stacks.StackBenchmark;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Runs the command that the first argument names, and passes it the other arguments. Lists the commands if there is no argument. */
public final class Main {

    @FunctionalInterface
    private interface Program {
        void run(String[] args) throws Exception;
    }

    private record Command(String name, Program program, String summary) {}

    private static final List<Command> LISTED = List.of(
            new Command(
                    "server",
                    ServerBenchmark::run,
                    "Throughput, latency, memory and start time; --list prints the workloads"),
            new Command("rolling-restart", RollingRestartBenchmark::run, "What clients notice of a rolling restart"),
            new Command("greedy-client", GreedyClientBenchmark::run, "What one greedy client costs the other clients"),
            new Command(
                    "large-tree", LargeTreeBenchmark::run, "Starts, snapshots and failovers with millions of znodes"),
            new Command("history", HistoryBenchmark::run, "A search through a long transaction log"),
            new Command("million-children", args -> MillionChildren.run(), "Listing and deleting a million children"),
            new Command(
                    "stacks",
                    StackBenchmark::run,
                    "Recipes, calls and tools, beside Curator and ZooKeeper's tools; --list prints the rows"),
            new Command("tree-footprint", TreeFootprint::run, "Heap per znode, without a server"),
            new Command(
                    "jmh", org.openjdk.jmh.Main::main, "Operations on the tree, beside a HashMap; takes JMH's options"),
            new Command("chart", Chart::run, "Draws the manual's chart from the output of server --markdown"));

    /** Only the scripts beside {@code run} and the benchmarks themselves start these commands. */
    private static final List<Command> UNLISTED = List.of(
            new Command("judge-release", ReleaseComparison::run, ""),
            new Command("fault-matrix", args -> FaultMatrix.run(args, Main.class), ""),
            new Command(FaultMatrix.WAVES_COMMAND, FaultWaves::run, ""),
            new Command("session-fault", SessionSurvival::run, ""));

    private Main() {}

    public static void main(String[] args) throws Exception {
        if (args.length == 0 || args[0].equals("--help")) {
            System.out.print(usage());
            return;
        }
        Command command = Stream.concat(LISTED.stream(), UNLISTED.stream())
                .filter(each -> each.name().equals(args[0]))
                .findFirst()
                .orElse(null);
        if (command == null) {
            System.err.print("Error: there is no command '" + args[0] + "'.\n\n" + usage());
            System.exit(2);
            return;
        }
        command.program().run(Arrays.copyOfRange(args, 1, args.length));
    }

    private static String usage() {
        StringBuilder text =
                new StringBuilder("Usage: src-test/benchmarks/run [JVM-OPTION...] COMMAND [ARGUMENT...]\n\n");
        LISTED.forEach(command -> text.append(String.format("  %-17s %s%n", command.name(), command.summary())));
        return text + "\nThe directory also has the scripts compare-release, fault-matrix and session-survival.\n";
    }
}
