package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.FragileNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Injects one random fault at a time into three servers. A restart would hide a leak, so one server's process is never ended. Pauses and partitions hit
 * that server too, so it leads, follows, and sends and receives snapshots.
 */
final class Faults {

    /** The highest ID wins a tied election, so this server leads often. */
    static final long SURVIVOR = 3;

    private static final int DURATION_MS_MAX = 5_000;
    private static final int START_MS_MAX = 1_500;

    private enum Kind {
        KILL,
        STOP,
        KILL_AGAIN_DURING_START,
        KILL_MAJORITY,
        PAUSE,
        ISOLATE,
        DROP_INBOUND,
        DROP_OUTBOUND
    }

    private static final Set<Kind> ENDS_ONE_PROCESS = Set.of(Kind.KILL, Kind.STOP, Kind.KILL_AGAIN_DURING_START);

    private final TestEnsemble ensemble;
    private final FragileNetwork network;
    private final Random random;
    private final Consumer<String> journal;

    Faults(TestEnsemble ensemble, FragileNetwork network, Random random, Consumer<String> journal) {
        this.ensemble = ensemble;
        this.network = network;
        this.random = random;
        this.journal = journal;
    }

    /** Returns when the fault has ended and all servers serve again. */
    void injectOne() throws IOException, InterruptedException {
        // Every call draws the same numbers, so a seed repeats the faults whichever server leads.
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        int durationMs = random.nextInt(DURATION_MS_MAX);
        int startMs = random.nextInt(START_MS_MAX);
        boolean aimsAtLeader = random.nextBoolean();
        long anyServer = random.nextInt(1, 4);
        long otherThanSurvivor = random.nextInt(1, 3);

        if (aimsAtLeader && ENDS_ONE_PROCESS.contains(kind) && ensemble.leader() == SURVIVOR) {
            deposeSurvivor();
        }
        long leader = ensemble.leader();
        long aim = aimsAtLeader && leader != 0 ? leader : anyServer;
        List<Long> targets = switch (kind) {
            case KILL, STOP, KILL_AGAIN_DURING_START -> List.of(aim == SURVIVOR ? otherThanSurvivor : aim);
            case KILL_MAJORITY -> List.of(1L, 2L);
            case PAUSE, ISOLATE, DROP_INBOUND, DROP_OUTBOUND -> List.of(aim);
        };
        journal.accept(kind + " " + targets + " for " + durationMs + " ms; the leader is " + leader);
        expectAllAlive();
        for (long sid : targets) {
            begin(kind, sid, startMs);
        }
        TimeUnit.MILLISECONDS.sleep(durationMs); // The length of the fault, not a wait for a condition.
        for (long sid : targets) {
            end(kind, ensemble.server(sid));
        }
        awaitRecovery();
    }

    /** The survivor leads most of the time, so a leader would seldom be killed otherwise. */
    private void deposeSurvivor() throws IOException, InterruptedException {
        journal.accept(Kind.ISOLATE + " [" + SURVIVOR + "] until another server leads");
        begin(Kind.ISOLATE, SURVIVOR, 0);
        Eventually.eventually(
                EnsembleSoak.LIMIT,
                () -> assertThat(ensemble.leader()).as("the leader").isIn(1L, 2L));
        network.heal();
        awaitRecovery();
    }

    private void awaitRecovery() throws IOException {
        ensemble.awaitServing(EnsembleSoak.LIMIT);
        expectAllAlive();
        for (long sid : ensemble.sids()) {
            awaitQuorum(ensemble.server(sid));
        }
    }

    /** After a pause or a partition, a server reports its old role until it notices the change. A new session needs a quorum. */
    private static void awaitQuorum(ServerProcess server) {
        Eventually.eventually(EnsembleSoak.LIMIT, () -> {
            try (Client client = Client.open(server.connectString())) {
                client.blocking().sync("/");
            }
        });
    }

    private void begin(Kind kind, long sid, int startMs) throws IOException, InterruptedException {
        ServerProcess server = ensemble.server(sid);
        switch (kind) {
            case KILL, KILL_MAJORITY -> server.kill();
            case STOP -> server.stop();
            case KILL_AGAIN_DURING_START -> {
                server.kill();
                server.begin();
                TimeUnit.MILLISECONDS.sleep(startMs);
                expectAllAlive();
                server.kill();
            }
            case PAUSE -> server.hang();
            case ISOLATE, DROP_INBOUND, DROP_OUTBOUND -> {
                for (long other : ensemble.sids()) {
                    if (other != sid && kind != Kind.DROP_INBOUND) {
                        network.silence(sid, other);
                    }
                    if (other != sid && kind != Kind.DROP_OUTBOUND) {
                        network.silence(other, sid);
                    }
                }
            }
        }
    }

    private void end(Kind kind, ServerProcess server) throws IOException {
        switch (kind) {
            case KILL, STOP, KILL_AGAIN_DURING_START, KILL_MAJORITY -> server.begin();
            case PAUSE -> server.goOn();
            case ISOLATE, DROP_INBOUND, DROP_OUTBOUND -> network.heal();
        }
    }

    private void expectAllAlive() {
        assertThat(ensemble.sids().stream().filter(sid -> !ensemble.server(sid).isAlive()))
                .as("the servers that have exited by themselves")
                .isEmpty();
    }
}
