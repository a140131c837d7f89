package io.paddock.server.runtime.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.peerport.Told;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.peerport.transport.PeerPortOptions;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.ClientConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A replica thread that drives the connections to other servers: before its first step, between steps, behind the last. */
@Timeout(60)
class DrivenReplicaThreadTest {

    private static final long SID = 1;

    private final PeerLoop loop = new PeerLoop();
    private final Rig rig = new Rig(tree -> {}, loop);
    private int electionPort;
    private PeerPort port;

    @BeforeEach
    void open() throws IOException {
        electionPort = freePort();
        Peer self = new Peer(SID, List.of(new Peer.Address("127.0.0.1", freePort(), electionPort)), true, null);
        Ensemble ensemble = Ensemble.majority(0, List.of(self));
        port = new PeerPort(
                new PeerPortOptions(
                        SID, ensemble, 2_000, 10, 5, 1_000, 0, false, false, 2 << 20, 0, 3, 64 << 20, 0, 0, null),
                loop,
                new Told(),
                null,
                wire -> {});
        rig.replicaThread.prepare();
        port.start();
    }

    @AfterEach
    void close() {
        port.close();
    }

    @Test
    void connectionsAreMadeBeforeTheFirstStep() throws IOException {
        expectServed();
    }

    @Test
    void aThreadCanBeStoppedBeforeItsFirstStep() throws Exception {
        rig.replicaThread.stop();
        expectServed();
        port.close();
        assertThat(loop.isClosed()).isTrue();
    }

    @Test
    void connectionsAreServedBetweenStepsAndAfterTheLast() throws Exception {
        rig.start(() -> {});
        assertThat(rig.replicaThread.ask(replica -> replica.tree().size()).get())
                .isPositive();
        expectServed();
        rig.stop();
        expectServed();
        port.leave();
        port.close();
        assertThat(loop.isClosed()).isTrue();
        assertThat(rig.fatal.get()).isNull();
    }

    /** Each step asks for the next one, so there is never nothing to do. */
    @Test
    void aMailboxThatIsNeverEmptyDoesNotStarveConnections() throws Exception {
        rig.start(() -> {});
        CompletableFuture<Void> enough = new CompletableFuture<>();
        rig.replicaThread.post(() -> again(enough));
        expectServed();
        enough.complete(null);
        rig.stop();
    }

    private void again(CompletableFuture<Void> enough) {
        if (!enough.isDone()) {
            rig.replicaThread.post(() -> again(enough));
        }
    }

    /** Its next tick is in an hour: only what is posted wakes it. */
    @Test
    void aPostedTaskWakesTheThread() throws Exception {
        rig.start(() -> {});
        for (int i = 0; i < 1_000; i++) {
            int sent = i;
            assertThat(rig.replicaThread.ask(replica -> sent).get(30, TimeUnit.SECONDS))
                    .isEqualTo(i);
        }
        rig.stop();
    }

    /** As does whoever embeds a server and is told of its failure there. */
    @Test
    void theThreadCanStopItselfAndCloseItsPort() throws Exception {
        rig.start(() -> {});
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        rig.replicaThread.post(() -> {
            try {
                rig.replicaThread.stop();
                port.close();
                closed.complete(loop.isClosed());
            } catch (InterruptedException e) {
                closed.completeExceptionally(e);
            }
        });
        assertThat(closed.get()).isFalse();
        port.close(); // Waits for it.
        loop.close();
        assertThat(loop.isClosed()).isTrue();
        assertThat(rig.fatal.get()).isNull();
        rig.logThread.stop();
    }

    @Test
    void theLoopOfAThreadThatWasNeverStartedCanBeClosed() throws Exception {
        PeerLoop other = new PeerLoop();
        Rig neverStarted = new Rig(tree -> {}, other);
        neverStarted.replicaThread.stop();
        other.close();
        assertThat(other.isClosed()).isTrue();
    }

    @Test
    void theThreadKeepsServingWhileAReaderHoldsTheLockAndAppliesAfterwards() throws Exception {
        Semaphore applied = new Semaphore(0);
        rig.start(applied::release);
        List<Submission> open = List.of(new Submission.OpenSession(new ClientConnection() {}, 10_000));
        rig.submissions().submit(open);
        applied.acquire();

        rig.gate.enter();
        try {
            rig.submissions().submit(open);
            while (!rig.replicaThread.ask(Replica::hasNews).get()) {
                expectServed();
            }
            // This query runs after the step that took the commit has deferred it.
            assertThat(rig.replicaThread.ask(Replica::hasNews).get()).isTrue();
            expectServed();
            assertThat(rig.tree.sessions()).hasSize(1);
        } finally {
            rig.gate.leave();
        }

        applied.acquire();
        assertThat(rig.tree.sessions()).hasSize(2);
        rig.stop();
        Map<String, Number> metrics = new HashMap<>();
        rig.metrics.forEach(metrics::put);
        assertThat(metrics.get("cnt_apply_deferred_time_ms").longValue()).isPositive();
    }

    /** Who greets as a server that cannot be gets its connection closed, by the loop. */
    private void expectServed() throws IOException {
        try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), electionPort)) {
            stranger.setSoTimeout(20_000);
            stranger.getOutputStream().write(new byte[64]);
            assertThat(stranger.getInputStream().read()).isNegative();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }
}
