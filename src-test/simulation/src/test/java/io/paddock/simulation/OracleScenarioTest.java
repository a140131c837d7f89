package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.peer.ObserverOptions;
import org.junit.jupiter.api.Test;

/** Two voters and an observer, with an oracle that allows only server 1 to continue without the other voter. */
class OracleScenarioTest {

    private final Stage stage = Stage.of(Members.majority(2, 1), 0, new Variant(ObserverOptions.DEFAULTS, 1));

    /** The first start needs both voters. Server 1 then restarts without the other. */
    private Probe firstLeadsAlone() {
        if (stage.peer(1).currentEpochOnDisk() == 0) {
            stage.boot(1, 2);
            stage.leaderOf(1, 2);
            stage.peer(1).kill("test");
            stage.peer(2).kill("test");
        }
        stage.boot(1);
        return stage.session(stage.leaderOf(1));
    }

    @Test
    void onlyTheVoterWithTheOracleServesDuringAPartition() {
        stage.boot(1, 2, 3);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(2);
        Probe atSecond = stage.session(stage.peer(2));
        stage.isolate(2);
        Probe.Request lost = atSecond.create("/lost");
        stage.await("server 1 leads", stage.peer(1)::leads);
        stage.leaderOf(1, 3);
        stage.done(stage.session(stage.peer(3)).create("/alone"));
        assertThat(lost.answered()).isFalse();
        assertThat(stage.peer(2).serves()).isFalse();

        stage.mend();
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(1);
        assertThat(stage.has(stage.peer(2), "/alone")).isTrue();
        assertThat(stage.has(stage.peer(2), "/lost")).isFalse();
    }

    @Test
    void aLeaderWhoseDiskHangsYieldsToTheVoterWithTheOracle() {
        stage.boot(1, 2, 3);
        SimPeer old = stage.leaderOf(1, 2, 3);
        Probe probe = stage.session(old);
        old.storage().hangUntil(stage.nowMs() + 60_000);
        probe.create("/a");
        stage.await("server 1 leads", stage.peer(1)::leads);
    }

    @Test
    void theOracleIsIgnoredWhileTheOtherVoterIsConnected() {
        Probe probe = firstLeadsAlone();
        stage.boot(2);
        stage.leaderOf(1, 2);
        stage.peer(2).storage().hangUntil(stage.nowMs() + 10_000);
        Probe.Request write = probe.create("/a");
        Probe.Request sync = probe.sync();
        stage.pass(500);
        assertThat(write.answered()).isFalse();

        stage.peer(2).kill("its disk hangs");
        stage.done(write);
        stage.await("the sync", sync::answered);
    }

    @Test
    void theOracleCountsAfterAnElectionInWhichTheOtherVoterHung() {
        stage.done(firstLeadsAlone().create("/a"));
        stage.peer(1).kill("test");
        stage.boot(1, 2);
        stage.await("server 1 is elected with two votes", stage.peer(1)::listens);
        stage.peer(2).pause(60_000);
        stage.leaderOf(1);
    }

    /** Were the oracle to change its mind, the other would begin an epoch without knowing of these. */
    @Test
    void aLeaderWithOnlyTheOracleSkipsTheEpochsThatTheOtherVoterCouldUse() {
        for (long epoch = 2; epoch <= 6; epoch += 2) {
            firstLeadsAlone();
            assertThat(stage.peer(1).currentEpochOnDisk()).isEqualTo(epoch);
            stage.peer(1).kill("to restart");
        }
    }
}
