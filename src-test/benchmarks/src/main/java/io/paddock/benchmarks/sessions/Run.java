package io.paddock.benchmarks.sessions;

import io.paddock.benchmarks.sessions.IdleSessions.Library;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;

/** One fault in one ensemble with idle sessions. Owned by one thread at a time. */
final class Run implements Callable<Void> {
    enum Fault {
        FAILOVERS,
        HANG,
        OUTAGE_6S,
        OUTAGE_45S
    }

    static final Duration LIMIT = Duration.ofSeconds(90);
    static final int TICK_MS = 2_000;

    /** The product's default, which {@link TestEnsemble} would otherwise raise. */
    private static final String LEADER_TIMEOUT_MS = "1000";

    /** This long after a fault, each session has reconnected or expired. */
    private static final int SETTLE_MS = IdleSessions.TIMEOUT_MS_MAX * 4 / 3 + 2 * TICK_MS;

    final RecurringFailovers failovers = new RecurringFailovers();

    private final Fault fault;
    private final TestEnsemble ensemble;
    private final IdleSessions sessions;
    private List<String> childrenOfRoot = List.of();

    Run(Fault fault, Installation installation, Path directory) throws Exception {
        this.fault = fault;
        ensemble = TestEnsemble.of(
                directory,
                Collections.nCopies(3, installation),
                0,
                setup -> setup.config("tickTime", Integer.toString(TICK_MS))
                        .property("paddock.leaderSilenceMs", LEADER_TIMEOUT_MS));
        ensemble.start(LIMIT);
        sessions = new IdleSessions(ensemble.connectString());
    }

    @Override
    public Void call() throws Exception {
        long leader = ensemble.awaitLeader(LIMIT);
        switch (fault) {
            case FAILOVERS -> failovers.run(ensemble);
            case HANG -> {
                ensemble.server(leader).hang();
                awaitSuccessor(ensemble, leader);
            }
            case OUTAGE_6S -> pauseFollowers(leader, 6_000);
            case OUTAGE_45S -> pauseFollowers(leader, 45_000);
        }
        Thread.sleep(SETTLE_MS);
        String server = ensemble.server(ensemble.othersThan(leader).get(0)).connectString();
        childrenOfRoot = new ZooKeeper(server, 40_000, event -> {}).getChildren("/", false);
        return null;
    }

    private void pauseFollowers(long leader, long millis) throws Exception {
        for (long sid : ensemble.othersThan(leader)) {
            ensemble.server(sid).hang();
        }
        Thread.sleep(millis);
        for (long sid : ensemble.othersThan(leader)) {
            ensemble.server(sid).goOn();
        }
        ensemble.awaitServing(LIMIT);
    }

    static void awaitSuccessor(TestEnsemble ensemble, long paused) {
        Eventually.eventually(LIMIT, () -> {
            if (ensemble.othersThan(paused).stream().map(ensemble::mode).noneMatch("leader"::equals)) {
                throw new AssertionError("No server has replaced leader " + paused);
            }
        });
    }

    int[] lost(Library library) {
        return sessions.lost(library, childrenOfRoot);
    }
}
