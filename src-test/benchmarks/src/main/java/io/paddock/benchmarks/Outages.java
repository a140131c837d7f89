package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LatencyProbeClients;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Cuts one server off from the other servers for a while. Each round has a new ensemble, because an outage may change a
 * server's later behaviour.
 */
final class Outages implements Workload {
    /** Well within {@code syncLimit}. */
    private static final Duration SHORT = Duration.ofSeconds(3);

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration PEACE = Duration.ofSeconds(2);
    private static final Duration ASK_AGAIN = Duration.ofMillis(20);
    private static final int CLIENTS = 20;
    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final byte[] READ = Frames.exists("/", false);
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
                new Outages("cut-off-follower-3s", Outages::followerBriefly),
                new Outages("cut-off-follower-for-good", Outages::followerForGood),
                new Outages("cut-off-leader", Outages::leader));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Readings readings = new Readings();
        Rounds.alternate(options.realServers(), options.rounds(), contender -> {
            try (BenchedEnsemble ensemble = BenchedEnsemble.withLines(contender, options)) {
                script.play(ensemble, new Trial(contender, options, options.znodes(), readings));
            }
        });
        return readings.figures(name);
    }

    private static void followerBriefly(BenchedEnsemble ensemble, Trial trial) throws IOException {
        try (LatencyProbeClients clients = readersOfFollower(ensemble)) {
            ensemble.cutOff(ensemble.follower(), SHORT);
            clients.askUntil(after(SHORT.plus(PEACE)), connection -> READ);
            trial.note("of " + CLIENTS + " readers disconnected", clients.lost());
        }
    }

    private static void followerForGood(BenchedEnsemble ensemble, Trial trial) throws IOException {
        try (LatencyProbeClients clients = readersOfFollower(ensemble)) {
            ensemble.cutOff(ensemble.follower(), LONG);
            trial.time("until its readers are sent away", () -> clients.askUntil(after(LONG), connection -> READ));
        }
    }

    private static LatencyProbeClients readersOfFollower(BenchedEnsemble ensemble) throws IOException {
        ensemble.start();
        LatencyProbeClients clients =
                LatencyProbeClients.of(Target.plain(ensemble.follower().port()), CLIENTS, SESSION_TIMEOUT_MS);
        clients.askUntil(after(PEACE), connection -> READ);
        return clients;
    }

    /** It logs a write that nobody else gets, and the others go on without it. */
    private static void leader(BenchedEnsemble ensemble, Trial trial) throws IOException {
        Path data = LargeData.asSnapshot(trial.options(), trial.size());
        for (BenchedServer member : ensemble.members()) {
            Directories.copy(data, member.dataDirectory());
        }
        ensemble.start();
        BenchedServer old = ensemble.leader();
        BenchedServer other = ensemble.follower();
        try (FrameSocket client = FrameSocket.withSession(old.port())) {
            client.ask(WRITE);
            ensemble.cutOff(old, LONG);
            client.sendRepeatedly(WRITE, 1);
            trial.time("until another opens a session", other::awaitServed);
            while (old.leads()) {
                LockSupport.parkNanos(ASK_AGAIN.toNanos());
            }
        }
        ensemble.cutOff(old, Duration.ZERO);
        trial.time("from the end of the outage until it serves", old::awaitServed);
    }

    private static BooleanSupplier after(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - endNanos >= 0;
    }
}
