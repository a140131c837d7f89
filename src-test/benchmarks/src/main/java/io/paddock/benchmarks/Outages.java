package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.PingingSessions;
import io.paddock.benchmarks.load.Work;
import io.paddock.testsupport.FourLetterWord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Pauses or kills a server. Each round has a new ensemble, because an outage may change a
 * server's later behaviour.
 */
final class Outages implements Workload {
    /** A third of the session timeout, as in client libraries. */
    static final int PING_MS = 10_000;

    private static final Duration PEACE = Duration.ofSeconds(2);
    private static final Duration ASK_AGAIN = Duration.ofMillis(20);
    private static final Duration PAUSE = Duration.ofMillis(1_600);
    private static final Duration PAUSE_PERIOD = Duration.ofSeconds(5);
    private static final int PAUSES = 8;
    private static final int MISSED_WRITES = 50_000;
    private static final byte[] WRITE = Frames.setData("/", new byte[1]);

    @FunctionalInterface
    private interface Script {
        void play(BenchedEnsemble unstarted, Trial trial) throws IOException;
    }

    private final String name;
    private final Script script;

    private Outages(String name, Script script) {
        this.name = name;
        this.script = script;
    }

    static List<Workload> all() {
        return List.of(
                new Outages("first-failover", Outages::firstFailover),
                new Outages("follower-returns", Outages::followerReturns),
                new Outages("many-sessions-failover", Outages::failoversWithManySessions),
                new Outages("recurring-pauses", Outages::recurringPauses));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Readings readings = new Readings();
        Rounds.alternate(options.servers(), options.rounds(), contender -> {
            try (BenchedEnsemble ensemble = new BenchedEnsemble(contender, options)) {
                script.play(ensemble, new Trial(contender, options, readings));
            }
        });
        return readings.figures(name);
    }

    /** No follower has been a leader yet, so the successor runs that code for the first time. */
    private static void firstFailover(BenchedEnsemble ensemble, Trial trial) throws IOException {
        ensemble.start();
        BenchedServer leader = ensemble.leader();
        BenchedServer follower = ensemble.follower();
        try (FrameSocket client = FrameSocket.withSession(follower.port())) {
            BooleanSupplier settled = after(PEACE.multipliedBy(2));
            while (!settled.getAsBoolean()) {
                client.ask(WRITE);
                LockSupport.parkNanos(ASK_AGAIN.toNanos());
            }
            leader.signal("KILL");
            trial.time("first write after SIGKILL", () -> write(client, follower));
        }
    }

    /** The first return follows no write, so it shows how much of the second one is the server's start. */
    private static void followerReturns(BenchedEnsemble ensemble, Trial trial) throws IOException {
        ensemble.start();
        BenchedServer leader = ensemble.leader();
        BenchedServer follower = ensemble.follower();
        TrafficServers.fill(leader, TrafficServers.PATHS);
        timeReturn(follower, "return after no write", trial, () -> {});
        timeReturn(follower, String.format("return after %,d writes", MISSED_WRITES), trial, () -> {
            Work writes = Requests.setData();
            AtomicInteger left = new AtomicInteger(MISSED_WRITES);
            try (Loader loader = Loader.connect(leader.port(), 10)) {
                loader.finish(connection -> left.getAndDecrement() > 0 ? writes.next(connection) : null, 50);
            }
        });
    }

    private static void timeReturn(BenchedServer server, String what, Trial trial, Trial.Step whileDown)
            throws IOException {
        server.stop();
        whileDown.take();
        waitUntil(after(PEACE));
        server.launch();
        trial.note(what + ", ms", server.awaitServed() / 1e6);
    }

    private static void failoversWithManySessions(BenchedEnsemble ensemble, Trial trial) throws IOException {
        ensemble.start();
        int count = PingingSessions.countMax();
        try (PingingSessions sessions = new PingingSessions(ensemble.targets(), count, PING_MS)) {
            sessions.awaitAnswers(count);
            for (String signal : List.of("STOP", "KILL")) {
                waitUntil(after(PEACE));
                BenchedServer leader = ensemble.leader();
                BenchedServer follower = ensemble.follower();
                try (FrameSocket client = FrameSocket.withSession(follower.port())) {
                    leader.signal(signal);
                    trial.time("first write after SIG" + signal, () -> write(client, follower));
                }
                if (signal.equals("STOP")) {
                    leader.signal("CONT");
                    leader.awaitServed();
                }
            }
            waitUntil(after(PEACE));
            trial.note("sessions", count);
            trial.note("sessions refused as expired", sessions.expired());
        }
    }

    /** Each paused leader has writes in flight, so its log can diverge from its successor's. */
    private static void recurringPauses(BenchedEnsemble ensemble, Trial trial) throws IOException {
        ensemble.config("4lw.commands.whitelist", "srvr,mntr");
        startWithLargeTree(ensemble, trial);
        long snapshotsBefore = snapshotsSent(ensemble);
        int failovers = 0;
        long rejoinNanosMax = 0;
        for (int pause = 0; pause < PAUSES; pause++) {
            BooleanSupplier nextPause = after(PAUSE_PERIOD);
            BenchedServer leader = ensemble.leader();
            try (FrameSocket client = FrameSocket.withSession(leader.port())) {
                client.sendRepeatedly(WRITE, 500);
                leader.signal("STOP");
                client.sendRepeatedly(WRITE, 1);
                waitUntil(after(PAUSE));
                leader.signal("CONT");
                long resumedNanos = System.nanoTime();
                for (BenchedServer member : ensemble.members()) {
                    member.awaitServed();
                }
                rejoinNanosMax = Math.max(rejoinNanosMax, System.nanoTime() - resumedNanos);
                waitUntil(nextPause);
            }
            failovers += leader.leads() ? 0 : 1;
        }
        trial.note("failovers in " + PAUSES + " pauses", failovers);
        trial.note("snapshots sent", (double) (snapshotsSent(ensemble) - snapshotsBefore));
        trial.note("longest time after a pause until all serve, ms", rejoinNanosMax / 1e6);
    }

    private static void write(FrameSocket client, BenchedServer server) throws IOException {
        try {
            client.ask(WRITE);
        } catch (IOException disconnected) {
            server.awaitServed(); // Opening a session is a write too.
        }
    }

    private static long snapshotsSent(BenchedEnsemble ensemble) throws IOException {
        long count = 0;
        for (BenchedServer member : ensemble.members()) {
            count += FourLetterWord.metric(member.port(), "zk_snap_count");
        }
        return count;
    }

    private static void startWithLargeTree(BenchedEnsemble ensemble, Trial trial) throws IOException {
        Path data = LargeData.asSnapshot(trial.options(), trial.options().znodes());
        for (BenchedServer member : ensemble.members()) {
            Directories.copy(data, member.dataDirectory());
        }
        ensemble.start();
    }

    private static void waitUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(ASK_AGAIN.toNanos());
        }
    }

    private static BooleanSupplier after(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - endNanos >= 0;
    }
}
