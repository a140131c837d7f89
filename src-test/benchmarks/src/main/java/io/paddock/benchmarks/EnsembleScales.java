package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameCountingClients;
import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Scaling workloads with bursts of writes or session expiries, which may cause a leader election. */
final class EnsembleScales {
    private static final byte[] MEGABYTE = new byte[1_000_000];
    private static final int SESSIONS_AT_A_TIME = 1_000;
    private static final int EPHEMERALS_EACH = 10;
    private static final long EXPIRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final long ASK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private EnsembleScales() {}

    static List<Workload> all() {
        return List.of(
                new Scale("import", 2_000, EnsembleScales::bulkImport),
                new Scale("burst", 300, EnsembleScales::burst),
                new Scale("expiry", 50_000, EnsembleScales::expiry));
    }

    /** One client of a follower sends that many writes of 1 MB without waiting for any. */
    private static void bulkImport(Trial trial) throws IOException {
        byte[] write = Frames.setData("/", MEGABYTE);
        try (BenchedEnsemble ensemble = trial.startEnsemble();
                FrameCountingClients importer =
                        FrameCountingClients.of(ensemble.follower().port(), 1)) {
            trial.time("write", ensemble.leader(), () -> importer.ask(write, trial.size()));
            trial.note("resident leader, MB", ensemble.leader().residentBytes() / 1e6);
        }
    }

    /** That many clients of the leader write 1 MB each. */
    private static void burst(Trial trial) throws IOException {
        byte[] write = Frames.setData("/", MEGABYTE);
        try (BenchedEnsemble ensemble = trial.startEnsemble();
                FrameCountingClients writers =
                        FrameCountingClients.of(ensemble.leader().port(), trial.size())) {
            trial.time("write", ensemble.follower(), () -> writers.ask(write));
        }
    }

    /** That many sessions with ephemerals have lost their clients. They get their time anew from a new leader, and so end together. */
    private static void expiry(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble()) {
            BenchedServer first = ensemble.leader();
            try (FrameSocket client = FrameSocket.withSession(first.port())) {
                client.ask(Frames.create(Paths.TOP, new byte[0]));
            }
            long without = znodes(first);
            byte[] register = Frames.createSequentialEphemerals(Paths.TOP + "/instance-", EPHEMERALS_EACH);
            for (int opened = 0; opened < trial.size(); opened += SESSIONS_AT_A_TIME) {
                try (FrameCountingClients gone = FrameCountingClients.of(first.port(), SESSIONS_AT_A_TIME)) {
                    gone.ask(register);
                }
            }
            first.kill();
            first.start();
            BenchedServer follower = ensemble.follower();
            trial.note("sessions left", (znodes(follower) - without) / (double) EPHEMERALS_EACH);
            trial.time("wait 40 s, and end", follower, () -> awaitFewer(follower, without + 1));
        }
    }

    private static void awaitFewer(BenchedServer server, long limit) throws IOException {
        long start = System.nanoTime();
        while (znodes(server) >= limit) {
            if (System.nanoTime() - start > EXPIRY_NANOS_MAX) {
                throw new IOException("the sessions do not expire");
            }
            LockSupport.parkNanos(ASK_AGAIN_NANOS);
        }
    }

    /** As many as there can be while it does not serve. */
    private static long znodes(BenchedServer server) throws IOException {
        return server.word("srvr")
                .lines()
                .filter(line -> line.startsWith("Node count: "))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }
}
