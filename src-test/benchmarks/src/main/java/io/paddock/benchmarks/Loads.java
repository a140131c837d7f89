package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Churn;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.PingingSessions;
import io.paddock.benchmarks.load.RecipeLoad;
import io.paddock.benchmarks.load.Watchers;
import io.paddock.benchmarks.load.Work;
import java.util.SplittableRandom;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;

/** Load patterns, such as closed loop, open loop and session churn. */
final class Loads {

    private Loads() {}

    /** Each connection asks again when it is answered. */
    static Traffic.Load closedLoop(Supplier<Work> work, int connections, int outstanding) {
        return (targets, nanos) -> {
            try (Loader loader = Loader.connect(targets, connections)) {
                return loader.run(work.get(), outstanding, nanos);
            }
        };
    }

    /** Requests come at a steady pace, whether they are answered or not. */
    static Traffic.Load openLoop(Supplier<Work> work, int connections, int perSecond) {
        return (targets, nanos) -> {
            try (Loader loader = Loader.connect(targets, connections)) {
                return loader.pace(work.get(), perSecond, nanos, request -> 0);
            }
        };
    }

    /** Seven reads for three writes, at a fixed rate. The latencies are those of the reads. */
    static Traffic.Load readsAmongWrites(int connections, int perSecond) {
        LongToIntFunction kind = request -> new SplittableRandom(request).nextInt(10) < 7 ? 0 : 1;
        return (targets, nanos) -> {
            Work[] kinds = {Requests.getData(), Requests.setData()};
            long[] sent = new long[1];
            try (Loader loader = Loader.connect(targets, connections)) {
                return loader.pace(
                        connection -> kinds[kind.applyAsInt(sent[0]++)].next(connection), perSecond, nanos, kind);
            }
        };
    }

    /** That load, while so many other sessions only ping. */
    static Traffic.Load besideIdle(int sessions, int pingMs, Traffic.Load busy) {
        return (targets, nanos) -> {
            try (PingingSessions idle = new PingingSessions(targets, sessions, pingMs)) {
                idle.awaitAnswers(sessions);
                return busy.run(targets, nanos);
            }
        };
    }

    /** The clients compete for one lock. */
    static Traffic.Load contendedLock(int clients) {
        String lock = TrafficServers.PATHS.leaf(0);
        return (targets, nanos) -> RecipeLoad.run(targets, clients, client -> new LockRecipe(lock), nanos);
    }

    /** One change at a time notifies so many sessions. */
    static Traffic.Load persistentWatchers(int sessions) {
        String path = TrafficServers.PATHS.leaf(1);
        return (targets, nanos) -> Watchers.run(targets.getFirst(), path, sessions, nanos);
    }

    /** So many clients at a time connect, create an ephemeral and close their session. */
    static Traffic.Load churn(int clients) {
        return (targets, nanos) -> Churn.run(targets.get(0), Paths.TOP, clients, nanos);
    }
}
