package io.paddock.benchmarks.large;

import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.Options;
import io.paddock.benchmarks.ServerBenchmark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The command line of {@link LargeTreeBenchmark}.
 *
 * @param cache holds the generated snapshots
 */
record Settings(
        List<Column> columns,
        int writesPerSecond,
        int warmSeconds,
        int seconds,
        int kills,
        int burstBytes,
        Path cache) {

    static final String USAGE = """
            Usage: src-test/benchmarks/run large-tree [options] column ...

            Columns of three servers:
              apache   ZooKeeper with --znodes and --apache-heap
              paddock  Paddock with --znodes and --heap
              other    the same with the build in -Dpaddock.other
              small    Paddock with --small-znodes and --heap
            Columns of one server:
              single   Paddock with --znodes and --heap
              huge     Paddock with --huge-znodes and --huge-heap

              --znodes N (10000000)   --small-znodes N (10000)     --huge-znodes N (100000000)
              --heap SIZE (4g)        --apache-heap SIZE (6500m)   --huge-heap SIZE (20g)
              --rate N         writes per second (2000)
              --warm N         seconds of load that are not counted (30)
              --seconds N      seconds of load that are counted (60)
              --kills N        how often the leader is killed; the figure is the median (3)
              --burst-bytes N  size of the large writes that complete a snapshot cycle (1000)
              --directory DIR  where the servers keep their data (beside the classes of this program)
              --cache DIR      where generated snapshots are kept for later runs (generated, in --directory)
            """;

    private static final int ZNODES_MIN = 1_000;

    /** One measurement. The options hold the heap, the number of leaves and the directory of its servers. */
    record Column(Contender contender, boolean isEnsemble, Options options) {

        int leaves() {
            return options.znodes();
        }

        String title() {
            String product = switch (contender) {
                case APACHE -> "ZooKeeper";
                case OTHER -> "Other build";
                default -> "Paddock";
            };
            return String.format(Locale.ROOT, "%s, %,d znodes, heap %s", product, leaves(), options.heap());
        }
    }

    /** Throws {@link IllegalArgumentException} with a message for the user. */
    static Settings parse(String[] args) {
        Map<String, String> given = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            if (!args[i].startsWith("-")) {
                names.add(args[i]);
            } else if (!USAGE.contains(" " + args[i] + " ") || !args[i].startsWith("--")) {
                throw new IllegalArgumentException("Unknown option " + args[i]);
            } else if (i + 1 == args.length) {
                throw new IllegalArgumentException(args[i] + " needs a value");
            } else {
                given.put(args[i], args[++i]);
            }
        }
        if (names.isEmpty()) {
            throw new IllegalArgumentException("Name at least one column");
        }
        Path directory = given.containsKey("--directory")
                ? Path.of(given.get("--directory")).toAbsolutePath()
                : ServerBenchmark.besideClasses();
        return new Settings(
                names.stream().map(name -> column(name, given, directory)).toList(),
                number(given, "--rate", 2_000, 2),
                number(given, "--warm", 30, 0),
                number(given, "--seconds", 60, 1),
                number(given, "--kills", 3, 1),
                number(given, "--burst-bytes", 1_000, 1),
                given.containsKey("--cache") ? Path.of(given.get("--cache")) : directory.resolve("generated"));
    }

    private static Column column(String name, Map<String, String> given, Path directory) {
        Contender contender = switch (name) {
            case "apache" -> Contender.APACHE;
            case "other" -> Contender.OTHER;
            case "paddock", "small", "single", "huge" -> Contender.PADDOCK;
            default -> throw new IllegalArgumentException("Unknown column " + name);
        };
        int leaves = switch (name) {
            case "small" -> number(given, "--small-znodes", 10_000, ZNODES_MIN);
            case "huge" -> number(given, "--huge-znodes", 100_000_000, ZNODES_MIN);
            default -> number(given, "--znodes", 10_000_000, ZNODES_MIN);
        };
        String heap = switch (name) {
            case "apache" -> given.getOrDefault("--apache-heap", "6500m");
            case "huge" -> given.getOrDefault("--huge-heap", "20g");
            default -> given.getOrDefault("--heap", "4g");
        };
        String[] serverOptions = {"--servers", contender.name(), "--znodes", Integer.toString(leaves), "--heap", heap};
        boolean isEnsemble = !name.equals("single") && !name.equals("huge");
        return new Column(contender, isEnsemble, Options.parse(serverOptions, directory));
    }

    private static int number(Map<String, String> given, String option, int otherwise, int least) {
        String value = given.getOrDefault(option, Integer.toString(otherwise));
        if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < least) {
            throw new IllegalArgumentException(
                    option + " is '" + value + "'; expected a number from " + least + " to 999999999");
        }
        return Integer.parseInt(value);
    }
}
