package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.TryRemove;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Revalidation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that get their connect response before a slow disk has committed their session marker (G5). */
class SlowReconnectScenarioTest {

    /** Enough for a quorum to confirm the leader. */
    private static final long CONFIRMATION_MS = 500;

    private static final long STALL_MS = 3_000;

    private Stage stage;
    private ClientStage clients;

    /** The marker and the write wait for the running fsync, and share the next one. */
    @Test
    void aWriteAfterAReconnectTakesNoLongerThanAnyOtherWrite() {
        for (long sid : List.of(1L, 3L, 4L)) {
            start(3, 1, Variant.OBSERVER_MASTERS);
            ClientSession other = clients.connect(2);
            ClientSession client = clients.connect(2);
            stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(1_800));
            other.send(set(B));
            stage.pass(100);
            moveEarly(client, sid);
            client.addCredentials("ann:secret");
            client.send(set(A));
            stage.pass(2 * 1_800);
            assertThat(client.unanswered()).isZero();
            clients.requireKept(client);
        }
    }

    @Test
    void aReadWaitsForTheWriteOfTheOldConnection() {
        for (long sid = 1; sid <= 3; sid++) {
            ClientSession client = clientWithAStalledWrite();
            moveEarly(client, sid);
            client.send(new GetData(A, false));
            stage.pass(STALL_MS);
            clients.requireKept(client);
            clients.finish();
        }
    }

    @Test
    void aSyncWaitsForTheWriteOfTheOldConnection() {
        ClientSession client = clientWithAStalledWrite();
        moveEarly(client, 2);
        client.send(new Sync(A));
        client.send(new GetData(A, false));
        client.send(set(B));
        clients.requireKept(client);
        clients.finish();
    }

    @Test
    void aTrackedWriteIsReportedOnlyAfterTheMarker() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.newClient(30_000, ClientSession.ANYBODY);
        client.trackWrites();
        clients.reconnect(client, 1);
        stallAWriteOf(client);
        moveEarly(client, 2);
        clients.finish(RarePath.LOST_WRITE_RECOVERED);
    }

    /** Both writes have the same xid. */
    @Test
    void aTransactionBeforeTheMarkerAnswersNoWriteOfTheNewConnection() {
        ClientSession client = clientWithAStalledWrite();
        client.restartXids();
        moveEarly(client, 2);
        client.send(set(B));
        clients.requireKept(client);
        clients.finish();
    }

    /** The next leader may lack the marker, and would then accept the writes of both connections. */
    @Test
    void aConnectionWhoseMarkerMayBeLostIsNotHeld() {
        ClientSession client = clientWithAStalledWrite();
        moveEarly(client, 2);
        client.send(set(B));
        stage.pass(50);
        stage.peer(3).kill("before the commit");
        clients.awaitHold(2);
        stage.pass(50);
        assertThat(client.isEstablished()).isFalse();
        clients.awaitAllServing();
        clients.reconnect(client, 1);
        client.send(new GetData(A, false));
        clients.finish();
    }

    /** The server keeps its role until the sync limit, but cannot apply the marker. */
    @Test
    void aServerThatIsCutOffClosesAConnectionThatAwaitsItsMarker() {
        for (long sid : List.of(1L, 3L)) {
            start(3, 0, Variant.USUAL);
            ClientSession served = clients.connect(sid);
            ClientSession client = clients.connect(2);
            clients.hangDisks(2 * CONFIRMATION_MS, 1, 2, 3);
            moveEarly(client, sid);
            client.send(set(A));
            stage.isolate(sid);
            stage.await("the server is cut off", stage.peer(sid).replicaRole()::isCutOff);
            stage.pass(200);
            assertThat(stage.peer(sid).replica().holdsClients()).isFalse();
            assertThat(client.isEstablished()).as("connected to server %d", sid).isFalse();
            stage.mend();
            stage.pass(STALL_MS);
            clients.awaitAllServing();
            clients.reconnect(client, 2);
            client.send(new GetData(A, false));
            clients.requireKept(served, client);
            clients.finish();
        }
    }

    /** The marker is on no disk. The next leader commits the old connection's shorter multi, which has the same xid. */
    @Test
    void afterALostMarkerAnOldWriteIsNotMistakenForTheNewOne() {
        start(3, 1, Variant.USUAL);
        ClientSession client = clients.connect(1);
        clients.settle();
        client.restartXids();
        clients.network().cut(3, 1);
        client.socket().stall(100);
        client.send(new Multi(List.of(set(A))));
        clients.hangDisks(STALL_MS, 2, 3);
        moveEarly(client, 4);
        client.send(new Multi(List.of(new TryRemove(B, 7), new CheckNotExists(B, 7), new TryRemove(B, 7))));
        stage.pass(20);
        clients.network().breakLinksOf(1);
        stage.peer(3).kill("with the marker");
        stage.peer(2).kill("with the marker");
        clients.hangDisks(0, 2);
        stage.boot(2);
        clients.cutOff(4);
        stage.leaderOf(1, 2);
        stage.pass(100);
        stage.mend();
        clients.awaitAllServing();
        clients.settle();
        assertThat(client.isEstablished()).isFalse();
        clients.reconnect(client, 4);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    /** ZooKeeper serves reads as soon as it has the answer. */
    @Test
    void aLearnerGetsNoEarlyRevalidationUnlessItRequestsOne() {
        start(3, 0, Variant.USUAL);
        stage.peer(2).kill("ZooKeeper takes its place");
        ClientSession client = clients.connect(1);
        clients.settle();
        client.abandon();
        Stranger learner = stage.stranger(2);
        learner.joins(stage, 3);
        learner.has(stage.peer(3).logged(), 1);
        learner.send(PacketType.ACK, Zxid.of(1, 0));
        stage.await("UPTODATE", () -> learner.last(PacketType.UP_TO_DATE) != null);
        clients.hangDisks(2 * CONFIRMATION_MS, 1, 3);
        learner.send(PacketType.REVALIDATE, -1, new Revalidation.Question(client.id(), 30_000).toBytes());
        stage.pass(CONFIRMATION_MS);
        assertThat(learner.last(PacketType.REVALIDATE)).isNull();
        stage.await("the answer", () -> learner.last(PacketType.REVALIDATE) != null);
    }

    /** The other servers could elect a leader that expires the session (G4). */
    @Test
    void aLeaderThatNoQuorumConfirmsAcceptsNoReconnect() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1);
        client.abandon();
        stage.isolate(3);
        client.connect(stage.peer(3), 0);
        stage.pass(CONFIRMATION_MS);
        assertThat(client.isEstablished()).isFalse();
    }

    /** With a session of 3 s, a client waits 1 s for a connect response and 2 s for a read. No marker is committed that soon. */
    @Test
    void aClientReadsAlthoughAnFsyncTakesLongerThanItsReadTimeout() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1, 3_000);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(3_200));
        int attempts = 0;
        do {
            assertThat(++attempts).as("connect attempts").isLessThan(8);
            client.abandon();
            client.connect(stage.peer(attempts % 3 + 1), 0);
            client.send(new GetData(A, false));
            stage.pass(1_000);
            if (client.isEstablished()) {
                stage.pass(1_000);
            }
        } while (!client.isIdle());
        clients.requireConnected(client);
    }

    /** Up to 2.6 s, the first marker commits during the client's backoff. From 3.8 s on, the second marker does, after a takeover. */
    @Test
    void aClientReadsAlthoughASlowMarkerCommitsBetweenItsAttempts() {
        for (int fsyncMs : List.of(2_200, 2_400, 2_600, 3_800, 4_000)) {
            start(3, 0, Variant.USUAL);
            ClientSession client = clients.connect(1, 3_000);
            stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(fsyncMs));
            int attempts = 0;
            do {
                assertThat(++attempts)
                        .as("attempts with fsyncs of %d ms", fsyncMs)
                        .isLessThan(8);
                client.abandon();
                stage.pass(800);
                client.connect(stage.peer(attempts % 3 + 1), 0);
                client.send(new GetData(A, false));
                stage.pass(1_000);
                if (client.isEstablished()) {
                    stage.pass(1_000);
                }
            } while (!client.isIdle());
            clients.requireConnected(client);
        }
    }

    /** On idle disks, the write misses the marker's fsync. Two fsyncs take longer than the read timeout of 4 s, and one does not. */
    @Test
    void aClientWritesAlthoughTwoFsyncsTakeLongerThanItsReadTimeout() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1, 6_000);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(2_400));
        int attempts = 0;
        do {
            assertThat(++attempts).as("connect attempts").isLessThan(3);
            client.abandon();
            stage.pass(1_000);
            client.connect(stage.peer(1), 0);
            stage.await("the connect response", client::isEstablished);
            stage.pass(50);
            client.send(set(A));
            stage.pass(4_000 - 50);
        } while (!client.isIdle());
        clients.requireConnected(client);
    }

    /** With a session of 6 s, a client waits 2 s for a connect response and 4 s for a read. Two fsyncs take 5.2 s. */
    @Test
    void oneAttemptIsEnoughIfTheMarkerOutlastsOnlyTheReadTimeout() {
        for (int phaseMs = 100; phaseMs < 2_600; phaseMs += 300) {
            for (long sid = 1; sid <= 3; sid++) {
                ClientSession client = clientDuringAnFsync(3, 6_000, 2_600, phaseMs);
                awaitConnectResponse(client, sid, 2_000);
                client.send(new GetData(A, false));
                stage.pass(3_900);
                assertThat(client.unanswered())
                        .as("open reads at server %d, %d ms into an fsync", sid, phaseMs)
                        .isZero();
                clients.requireConnected(client);
            }
        }
    }

    @Test
    void aLongSessionGetsItsConnectResponseAtOnceOnSlowDisks() {
        awaitConnectResponse(clientDuringAnFsync(3, 10_000, 2_600, 100), 2, CONFIRMATION_MS);
    }

    /** The marker needs only its own fsync, which is shorter than the read timeout. */
    @Test
    void aShortSessionGetsItsConnectResponseAtOnceOnIdleSlowDisks() {
        awaitConnectResponse(clientDuringAnFsync(3, 6_000, 2_600, 2_600 + 100), 2, CONFIRMATION_MS);
    }

    @Test
    void aDelayedConnectResponseMeetsTheConnectTimeout() {
        for (int voters : List.of(3, 5, 7)) {
            awaitConnectResponse(clientDuringAnFsync(voters, 6_000, 4_000, 100), 2, 6_000 / voters);
        }
    }

    @Test
    void aSlowMarkerIsForgottenAfterASessionTimeout() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1, 3_000);
        clients.hangDisks(2_200, 1, 2, 3);
        moveEarly(client, 2);
        clients.pinging(client);
        stage.pass(2_200 + 3_000);
        clients.hangDisks(STALL_MS, 1, 2, 3);
        moveEarly(client, 1);
    }

    @Test
    void aReconnectThatWaitsForItsCommitDelaysNoOtherServer() {
        start(3, 0, Variant.USUAL);
        ClientSession waiting = clients.connect(3);
        ClientSession other = clients.connect(3);
        clients.hangDisks(STALL_MS, 1, 2, 3);
        moveEarly(waiting, 2);
        waiting.abandon();
        waiting.connect(stage.peer(1), 0);
        stage.pass(50);
        moveEarly(other, 2);
        assertThat(waiting.isEstablished()).isFalse();
        clients.requireKept(waiting, other);
    }

    private void start(int voters, int observers, Variant variant) {
        stage = ClientStage.stage(voters, observers, variant);
        clients = new ClientStage(stage);
    }

    private ClientSession clientWithAStalledWrite() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1);
        stallAWriteOf(client);
        return client;
    }

    /** All disks have finished one slow fsync, and began a second one {@code phaseMs} ago. */
    private ClientSession clientDuringAnFsync(int voters, int sessionMs, int fsyncMs, int phaseMs) {
        start(voters, 0, Variant.USUAL);
        ClientSession writer = clients.connect(2);
        ClientSession client = clients.connect(1, sessionMs);
        clients.pinging(client);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(fsyncMs));
        writer.send(set(B));
        stage.pass(100);
        writer.send(set(B));
        stage.pass(fsyncMs - 100 + phaseMs);
        return client;
    }

    private void awaitConnectResponse(ClientSession client, long sid, long limitMs) {
        client.abandon();
        client.connect(stage.peer(sid), 0);
        for (int waitedMs = 0; waitedMs < limitMs && !client.isEstablished(); waitedMs += 10) {
            stage.pass(10);
        }
        assertThat(client.isEstablished()).as("connected to server %d", sid).isTrue();
    }

    private void stallAWriteOf(ClientSession client) {
        clients.hangDisks(STALL_MS, 1, 2, 3);
        client.send(set(A));
        stage.pass(50);
    }

    private void moveEarly(ClientSession client, long sid) {
        client.abandon();
        client.connect(stage.peer(sid), 0);
        stage.pass(CONFIRMATION_MS);
        assertThat(client.isEstablished()).as("connected to server %d", sid).isTrue();
    }
}
