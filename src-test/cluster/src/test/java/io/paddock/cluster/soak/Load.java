package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.cluster.OrderedWriter;
import io.paddock.cluster.Witnesses;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;

/** The clients of one round, in their own subtree, and the checks of what they saw. Owned by the round. */
final class Load implements AutoCloseable {

    /** Between the steps of a client. Clients at full speed would slow the restarts, so that a run would have fewer faults. */
    private static final Duration PAUSE = Duration.ofMillis(40);

    private final String all;
    private final String root;
    private final Witnesses witnesses;
    private final OrderedWriter writer;
    private final Repeater sessions;
    private final Repeater watches;
    private final LongSessions longSessions;

    /** Starts the clients. One recorded client stays at each server, because stale responses would come from a server that is cut off. */
    Load(List<String> servers, String root, LongSessions longSessions, Random random) throws InterruptedException {
        this.all = String.join(",", servers);
        this.root = root;
        this.longSessions = longSessions;
        try (Client client = Client.open(all)) {
            client.blocking().create(NewNode.persistent(root + "/sessions").withParents());
        }
        List<String> recorded = new ArrayList<>(List.of(all + root));
        servers.forEach(server -> recorded.add(server + root));
        witnesses = new Witnesses(recorded, random, PAUSE);
        writer = new OrderedWriter(all, root + "/ordered", PAUSE);
        sessions = new Repeater(
                "sessions", PAUSE, new ShortSessions(all, root + "/sessions", new Random(random.nextLong())));
        watches = new Repeater("watches", PAUSE, longSessions);
    }

    /** Returns when the recorded clients are connected, and a write that was sent after this call has succeeded. */
    void awaitProgress() throws InterruptedException, ExecutionException {
        witnesses.awaitConnections(EnsembleSoak.LIMIT);
        writer.awaitMoreThan(writer.completed() + 2 * OrderedWriter.IN_FLIGHT, EnsembleSoak.LIMIT);
    }

    /** Stops the clients, and returns what they have done. Throws what a client has found wrong. */
    String finish() throws InterruptedException, ExecutionException {
        witnesses.finish();
        writer.finish();
        return witnesses.operations() + " recorded operations, " + writer.completed() + " pipelined writes, "
                + sessions.finish() + " sessions, " + watches.finish() + " watched znodes";
    }

    /** Call it after {@link #finish}, while all servers serve. */
    void check() throws InterruptedException {
        witnesses.readBack();
        Verdict verdict = witnesses.verdict();
        assertThat(verdict.kind())
                .as("the history of %s:%n%s", root, verdict.evidence())
                .isEqualTo(Verdict.Kind.LINEARIZABLE);
        longSessions.expectAllEvents();
        try (Client client = Client.open(all)) {
            Eventually.eventually(
                    EnsembleSoak.LIMIT,
                    () -> assertThat(client.blocking()
                                    .getChildren(root + "/sessions")
                                    .names())
                            .as("the ephemeral znodes of sessions that have ended")
                            .isEmpty());
            // A short session ignores a lost connection, so all of them could fail unnoticed.
            assertThat(client.blocking().getData(root + "/sessions").stat().cversion())
                    .as("the creates and deletes of ephemeral znodes")
                    .isPositive();
        }
    }

    @Override
    public void close() {
        watches.close();
        sessions.close();
        writer.close();
        witnesses.close();
    }
}
