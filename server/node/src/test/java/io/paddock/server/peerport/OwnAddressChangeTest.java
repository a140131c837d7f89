package io.paddock.server.peerport;

import static io.paddock.server.peerport.TestPeers.looking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.server.peerport.election.ElectionPort;
import io.paddock.server.storage.LogLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reconfig changes the host of server 1 and keeps its ports. The server must not compete with its own sockets. */
class OwnAddressChangeTest {

    private final TestPeers peers = new TestPeers(1, 2, 3);
    private final Told told = new Told();
    private final LogLines log = new LogLines(ElectionPort.class);

    @AfterEach
    void close() {
        peers.close();
        log.close();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, localhost, false",
        "localhost, 127.0.0.1, false",
        "127.0.0.1, 0.0.0.0, false",
        "localhost, 0.0.0.0 localhost, false",
        "127.0.0.1, 127.0.0.1 localhost, false",
        "127.0.0.1, localhost, true"
    })
    void bothPortsMoveWithoutAWarning(String before, String after, boolean onAllIps) throws IOException {
        if (onAllIps) {
            peers.listenOnAllIps();
        }
        PeerPort port = peers.named(1, before).started(1, told);
        port.listen(true);

        moveTo(port, after.split(" ", -1));

        Eventually.holds(() -> assertThat(log.lines()).hasSizeGreaterThan(1));
        assertThat(log.lines()).allMatch(line -> line.startsWith("INFO Election port"));
        assertHearsVotes();
        Told learner = new Told();
        PeerPort dialler = peers.named(1, TestPeers.LOOPBACK).prepared(2, learner);
        AtomicInteger dials = new AtomicInteger();
        Eventually.holds(() -> {
            if (learner.all(Told.DialFailed.class).size() == dials.get()) {
                dials.incrementAndGet();
                dialler.dial(1);
            }
            assertThat(learner.all(Told.Linked.class)).isNotEmpty();
        });
    }

    @Test
    void theOldSocketReopensIfTheWildcardCannotBeBound() throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "needs a second loopback address");
        PeerPort port = peers.started(1, told);
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(
                    new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), peers.electionPort(1)));
            moveTo(port, "0.0.0.0");

            Eventually.holds(() -> assertThat(log.lines()).anyMatch(line -> line.contains("keeping the old one")));
        }
        assertHearsVotes();
    }

    @Test
    void theOldSocketStaysIfAnotherProcessHasTheNewPort() throws IOException {
        PeerPort port = peers.started(1, told);
        int oldPort = peers.electionPort(1);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            moveTo(port, peers.at(1, peers.quorumPort(1), taken.getLocalPort()));

            Eventually.holds(() -> assertThat(log.lines()).anyMatch(line -> line.contains("keeping the old one")));
        }
        peers.at(1, peers.quorumPort(1), oldPort);
        assertHearsVotes();
    }

    private void moveTo(PeerPort port, String... hosts) {
        moveTo(port, peers.named(1, hosts));
    }

    private static void moveTo(PeerPort port, TestPeers changed) {
        port.configure(changed.ensemble(), changed.ensemble());
    }

    private void assertHearsVotes() throws IOException {
        try (RawPeer raw = RawPeer.dial(peers.electionPort(1)).greet(3, "127.0.0.1:1")) {
            raw.send(looking(3, 1));
            assertThat(told.awaitHeard(3, n -> true).notification()).isEqualTo(looking(3, 1));
        }
    }
}
