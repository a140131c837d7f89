package io.paddock.benchmarks;

import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Rounds of a load on warm servers: operations per second, what each costs the servers, and how long they took. */
final class Traffic implements Workload {

    /** One round. */
    @FunctionalInterface
    interface Load {
        LoadResult run(List<Target> targets, long nanos) throws IOException;
    }

    /** A server is warm when its compilers have had less of its CPU time than this, in so many slices in a row. */
    private static final double QUIET_SHARE = 0.05;

    private static final int QUIET_SLICES = 3;
    private static final long WARM_SLICE_NANOS = 1_000_000_000;

    /** Longer rounds of creates would fill the default heap. */
    private static final long GROWING_NANOS_MAX = 2_000_000_000;

    /** So many disturbed rounds of each workload are measured again. */
    private static final int REPEATS_MAX = Integer.getInteger("paddock.repeatDisturbed", 0);

    private final Servers servers;
    private final String name;
    private final Load load;
    private boolean growsTheTree;

    Traffic(Servers servers, String name, Load load) {
        this.servers = servers;
        this.name = name;
        this.load = load;
    }

    /** Requests of one kind over some connections, each with some of them on its way. */
    Traffic(Servers servers, String operation, Supplier<Work> work, int connections, int outstanding) {
        this(
                servers,
                operation + "-" + connections + "x" + outstanding,
                Loads.closedLoop(work, connections, outstanding));
    }

    /** Each round makes the next one harder, so all servers get the same number of them. */
    Traffic growingTheTree() {
        growsTheTree = true;
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Map<Contender, Cost> costs = new EnumMap<>(Contender.class);
        long roundNanos = growsTheTree ? Math.min(options.roundNanos(), GROWING_NANOS_MAX) : options.roundNanos();
        for (Contender contender : options.servers()) {
            if (growsTheTree) {
                load.run(servers.targets(contender), roundNanos);
            } else {
                warm(servers, contender, load, options.warmNanos());
            }
        }
        Rounds.Measurement round = (contender, values) -> {
            List<Target> targets = servers.targets(contender);
            OtherProcesses others = OtherProcesses.outsideBenchmark();
            long waitingBefore = waitingCpuNanos(servers.processes(contender));
            Cost before = Cost.soFar(servers.processes(contender));
            ThreadTimes threads = Cost.threadTimes(servers.processes(contender));
            LoadResult result = load.run(targets, roundNanos);
            long serialNanos = Cost.threadTimes(servers.processes(contender)).serialNanosSince(threads);
            Cost cost = Cost.soFar(servers.processes(contender)).since(before);
            costs.merge(contender, cost, Cost::plus);
            values.put("operations/s", result.perSecond());
            values.put("server CPU, us/operation", cost.cpuNanos() / 1e3 / result.operations());
            values.put("of it compilers, %", 100 * Math.max(0, cost.compilerShare()));
            values.put("compilers, CPU ms", cost.compilerNanos() / 1e6);
            values.put(
                    "estimated ceiling, operations/s", serialNanos > 0 ? 1e9 * result.operations() / serialNanos : 0);
            values.put("median latency, us", result.latencyMicros(50));
            values.put("p99 latency, us", result.latencyMicros(99));
            values.put("p999 latency, us", result.latencyMicros(99.9));
            values.put("load generator, % of a core", 100 * result.loaderShare());
            values.put("taken by the host, % of a core", 100.0 * cost.stolenNanos() / cost.nanos());
            long waiting = waitingCpuNanos(servers.processes(contender)) - waitingBefore;
            values.put("waiting servers, % of a core", 100.0 * waiting / cost.nanos());
            return others.percentOfCore();
        };
        int repeats = growsTheTree ? 0 : REPEATS_MAX;
        Readings readings =
                Rounds.measure(options.servers(), options.rounds(), repeats, OtherProcesses::awaitQuiet, round);
        // Of all rounds together: most have no collection.
        costs.forEach((contender, cost) -> readings.add(contender, "GC pauses, ms/s", cost.pausedMillisPerSecond()));
        for (Contender contender : options.servers()) {
            readings.add(contender, "mean operations/s", readings.mean(contender, "operations/s"));
        }
        return readings.figures(name);
    }

    /** Returns the CPU time so far of the servers that wait for their turn. */
    private static long waitingCpuNanos(List<BenchedServer> measured) {
        return ProcessHandle.current()
                .children()
                .filter(child -> measured.stream().noneMatch(server -> server.pid() == child.pid()))
                .mapToLong(child ->
                        child.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }

    /** Runs the load until the JIT compilers are quiet or the time is up. */
    static void warm(Servers servers, Contender contender, Load load, long nanosMax) throws IOException {
        List<Target> targets = servers.targets(contender);
        long endNanos = System.nanoTime() + nanosMax;
        int quiet = 0;
        while (quiet < QUIET_SLICES && System.nanoTime() - endNanos < 0) {
            Cost before = Cost.soFar(servers.processes(contender));
            load.run(targets, Math.min(nanosMax, WARM_SLICE_NANOS));
            double share =
                    Cost.soFar(servers.processes(contender)).since(before).compilerShare();
            quiet = share >= 0 && share < QUIET_SHARE ? quiet + 1 : 0;
        }
    }
}
