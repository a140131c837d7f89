package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.SetData;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.log.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A power failure never needs an operator, and does not hide corruption (L5, H42). */
class PowerScenarioTest {

    /** A record with this path spans several sectors. */
    private static final String LONG_PATH = "/" + "x".repeat(1_500);

    @Test
    void allServersRecoverFromSimultaneousPowerFailures() {
        losePowerRepeatedly(new Stage(3), 1, 2, 3);
    }

    @Test
    void aStandaloneServerRecoversFromPowerFailures() {
        Stage stage = new Stage(1);
        stage.peer(1).runStandalone();
        losePowerRepeatedly(stage, 1);
    }

    /** Each round interrupts a batch, and then the recovery or what follows it, one disk operation later than the previous round. */
    private static void losePowerRepeatedly(Stage stage, long... sids) {
        Collection<SimPeer> peers = stage.simulation().peers().values();
        stage.boot(sids);
        for (int round = 0; round < 24; round++) {
            stage.await("all servers serve", () -> peers.stream().allMatch(SimPeer::serves));
            peers.forEach(peer -> peer.storage().losePowerAfter(-1));
            Probe probe = stage.session(
                    peers.stream().filter(SimPeer::leads).findFirst().orElse(stage.peer(1)));
            stage.done(probe.create("/acknowledged" + round));
            stage.pass(50);
            peers.forEach(peer -> peer.storage().hangUntil(stage.nowMs() + 100));
            for (int i = 0; i < 4; i++) {
                probe.create(LONG_PATH + round + "-" + i);
            }
            peers.forEach(peer -> peer.storage().losePowerAfter(1));
            stage.pass(150);
            for (SimPeer peer : peers) {
                peer.crash();
                peer.storage().losePowerAfter(round);
                peer.boot();
            }
            stage.pass(500);
        }
        stage.await("all servers serve", () -> peers.stream().allMatch(SimPeer::serves));
        for (SimPeer peer : peers) {
            assertThat(peer.storage().files()).anyMatch(name -> name.startsWith("paddock.cut-"));
            for (int round = 0; round < 24; round++) {
                assertThat(stage.has(peer, "/acknowledged" + round)).isTrue();
            }
        }
    }

    /** A large batch takes three writes and an fsync. Each round interrupts a later one of them. */
    @Test
    void aPowerFailureDuringDirectIoLosesNothingAcknowledged() {
        Stage stage = new Stage(3);
        Collection<SimPeer> peers = stage.simulation().peers().values();
        byte[] value = new byte[400_000];
        new Random(1).nextBytes(value);
        for (int round = 0; round < 4; round++) {
            stage.boot(1, 2, 3);
            SimPeer leader = stage.leaderOf(1, 2, 3);
            Probe probe = stage.session(leader);
            SetData large = new SetData(Path.of("/large" + round), value, -1);
            stage.done(probe.create("/large" + round));
            for (int i = 0; i < 4; i++) {
                stage.done(probe.send(OpCode.SET_DATA, large));
            }
            stage.pass(50);
            long directBefore = leader.storage().disk().directBytes();
            leader.storage().losePowerAfter(round);
            probe.send(OpCode.SET_DATA, large);
            stage.await("the leader loses its power", () -> !leader.isUp());
            assertThat(leader.storage().disk().directBytes() > directBefore)
                    .as("the second write is direct")
                    .isEqualTo(round >= 1);
            peers.forEach(SimPeer::crash);
        }
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        for (SimPeer peer : peers) {
            for (int round = 0; round < 4; round++) {
                assertThat(peer.tree()
                                .stat(peer.tree().find(Path.of("/large" + round)))
                                .version())
                        .isBetween(4, 5);
            }
        }
    }

    /** A new log file would fsync the directory too. */
    @Test
    void theEpochsSurviveAPowerFailureBeforeTheFirstWrite() {
        Stage stage = new Stage(3).withoutMarkers();
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        stage.powerOff(1, Loss.NOTHING_SURVIVES);
        stage.boot(1);
        assertThat(stage.peer(1).currentEpochOnDisk()).isEqualTo(1);
    }

    @Test
    void aLostSectorIsDetectedAfterAKill() throws IOException {
        Stage stage = withAcknowledgedWrite();
        stage.peer(1).kill("test");
        expectLostSectorToBeDetected(stage);
    }

    @Test
    void aLostSectorIsDetectedAfterAnIdleServerLosesPower() throws IOException {
        Stage stage = withAcknowledgedWrite();
        stage.pass(1_100);
        stage.powerOff(1, Loss.NOTHING_SURVIVES);
        expectLostSectorToBeDetected(stage);
    }

    @Test
    void aLostSectorIsDetectedAfterARecoveryHasReadIt() throws IOException {
        Stage stage = withAcknowledgedWrite();
        stage.powerOff(1, Loss.NOTHING_SURVIVES);
        stage.boot(1);
        stage.powerOff(1, Loss.NOTHING_SURVIVES);
        expectLostSectorToBeDetected(stage);
    }

    private static Stage withAcknowledgedWrite() {
        Stage stage = new Stage(3);
        stage.boot(1, 2, 3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create(LONG_PATH));
        stage.pass(50);
        return stage;
    }

    private static void expectLostSectorToBeDetected(Stage stage) throws IOException {
        SimPeer peer = stage.peer(1);
        SimDisk disk = peer.storage().disk();
        var log = LogFile.list(disk, SimStorage.DIRECTORY).get(0).path();
        ByteBuffer sector = disk.tryRead(log, 512, 512);
        for (int i = 0; i < sector.limit(); i++) {
            disk.flip(log, 512L + i, sector.get(i));
        }
        stage.boot(1);
        assertThat(peer.isBlank()).isTrue();
        assertThat(peer.storage().files()).contains("quarantine-1");
        stage.await("the server serves", peer::serves);
        assertThat(stage.has(peer, LONG_PATH)).isTrue();
    }
}
