package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.PingingSessions;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the resource use of three mostly idle servers, with a few sessions that ping and few or no writes. Linux
 * only.
 */
final class QuietEnsemble implements Workload {
    private static final Paths PATHS = new Paths(1_000, 100);
    private static final int SESSIONS = 30;
    private static final int PING_MS = 6_000;
    private static final int WRITES_PER_SECOND = 50;
    private static final int SECONDS = 8;
    private static final long WARM_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long NANOS = TimeUnit.SECONDS.toNanos(SECONDS);

    @Override
    public String name() {
        return "three-quiet";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Readings readings = new Readings();
        if (ProcessUse.isKnown()) {
            Rounds.alternate(
                    options.realServers(),
                    options.rounds(),
                    contender -> live(new Trial(contender, options, PATHS.leaves(), readings)));
        }
        return readings.figures(name());
    }

    private static void live(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble();
                PingingSessions sessions = new PingingSessions(ensemble.targets(), SESSIONS, PING_MS)) {
            sessions.awaitAnswers(SESSIONS);
            TrafficServers.fill(ensemble.leader(), PATHS);
            writeAndRest(trial, "new", ensemble);
            trial.note("new: resident follower, MB", ensemble.follower().residentBytes() / 1e6);
            try (Loader writers =
                    Loader.connect(ensemble.targets(), ensemble.targets().size())) {
                writers.run(writes(), 1, WARM_NANOS);
            }
            writeAndRest(trial, "warm", ensemble);
        }
    }

    /** The first half of the writes lets the compilers come to an end. */
    private static void writeAndRest(Trial trial, String age, BenchedEnsemble ensemble) throws IOException {
        try (Loader writers =
                Loader.connect(ensemble.targets(), ensemble.targets().size())) {
            writers.pace(writes(), WRITES_PER_SECOND, NANOS, request -> 0);
            ProcessUse before = ProcessUse.soFar(ensemble.members());
            LoadResult result = writers.pace(writes(), WRITES_PER_SECOND, NANOS, request -> 0);
            note(trial, age + ", writes", ProcessUse.soFar(ensemble.members()).since(before));
            trial.note(age + ", writes: median latency, us", result.latencyMicros(50));
        }
        pass(NANOS / 4);
        ProcessUse before = ProcessUse.soFar(ensemble.members());
        pass(NANOS);
        note(trial, age + ", at rest", ProcessUse.soFar(ensemble.members()).since(before));
    }

    private static Work writes() {
        byte[] data = new byte[TrafficServers.DATA_BYTES];
        return Requests.random(PATHS.leaves(), i -> Frames.setData(PATHS.leaf(i), data));
    }

    private static void pass(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private static void note(Trial trial, String what, ProcessUse use) {
        trial.note(what + ": CPU, ms/s", use.cpuNanos() / 1e6 / SECONDS);
        trial.note(what + ": wake-ups/s", (double) use.runs() / SECONDS);
    }
}
