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
    /**
     * What a kind of traffic should show; each may be null.
     *
     * @param operations of the operations per second
     * @param cpu of the server's CPU time for each
     * @param latency of the median latency
     * @param tail of the 99.9th percentile
     * @param pauses of the garbage collector
     */
    record Aims(Aim operations, Aim cpu, Aim latency, Aim tail, Aim pauses) {
        Aims(Aim operations, Aim cpu, Aim latency) {
            this(operations, cpu, latency, null, null);
        }
    }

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

    private final Servers servers;
    private final String name;
    private final Load load;
    private final Aims aims;
    private boolean growsTheTree;

    Traffic(Servers servers, String name, Load load, Aims aims) {
        this.servers = servers;
        this.name = name;
        this.load = load;
        this.aims = aims;
    }

    /** Requests of one kind over some connections, each with some of them on its way. */
    Traffic(Servers servers, String operation, Supplier<Work> work, int connections, int outstanding, Aims aims) {
        this(
                servers,
                operation + "-" + connections + "x" + outstanding,
                Loads.closedLoop(work, connections, outstanding),
                aims);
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
        Readings readings = new Readings();
        Map<Contender, Cost> costs = new EnumMap<>(Contender.class);
        long roundNanos = growsTheTree ? Math.min(options.roundNanos(), GROWING_NANOS_MAX) : options.roundNanos();
        for (Contender contender : servers.contenders()) {
            if (growsTheTree) {
                load.run(servers.targets(contender), roundNanos);
            } else {
                warm(servers, contender, load, options.warmNanos());
            }
        }
        Rounds.alternate(servers.contenders(), options.rounds(), contender -> {
            List<Target> targets = servers.targets(contender);
            OtherProcesses others = OtherProcesses.outsideBenchmark();
            long waitingBefore = waitingCpuNanos(servers.processes(contender));
            Cost before = Cost.soFar(servers.processes(contender));
            LoadResult result = load.run(targets, roundNanos);
            Cost cost = Cost.soFar(servers.processes(contender)).since(before);
            costs.merge(contender, cost, Cost::plus);
            readings.add(contender, "operations/s", result.perSecond(), aims.operations);
            readings.add(contender, "server CPU, us/operation", cost.cpuNanos() / 1e3 / result.operations(), aims.cpu);
            readings.add(contender, "of it compilers, %", 100 * Math.max(0, cost.compilerShare()), null);
            readings.add(contender, "compilers, CPU ms", cost.compilerNanos() / 1e6, null);
            readings.add(contender, "median latency, us", result.latencyMicros(50), aims.latency);
            readings.add(contender, "p99 latency, us", result.latencyMicros(99), null);
            readings.add(contender, "p999 latency, us", result.latencyMicros(99.9), aims.tail);
            readings.add(contender, "load generator, % of a core", 100 * result.loaderShare(), null);
            readings.add(contender, "taken by the host, % of a core", 100.0 * cost.stolenNanos() / cost.nanos(), null);
            long waiting = waitingCpuNanos(servers.processes(contender)) - waitingBefore;
            readings.add(contender, "waiting servers, % of a core", 100.0 * waiting / cost.nanos(), null);
            readings.endRound(contender, others.percentOfCore());
        });
        // Of all rounds together: most have no collection.
        costs.forEach((contender, cost) ->
                readings.add(contender, "GC pauses, ms/s", cost.pausedMillisPerSecond(), aims.pauses));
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
