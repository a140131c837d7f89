package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.EpochMargin;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code backup restore} and the AdminServer's {@code restore}. */
class RestoreScenarioTest extends RecoveryFixture {

    @Test
    void anObserverWithAHigherEpochThanTheRestoreItMissedReportsAFixThatWorks() throws IOException {
        start(3, 1, 1);
        peers.forEach(SimPeer::crash);
        SimPeer missed = stage.peer(4);
        new EpochFiles(missed.storage().disk(), SimStorage.DIRECTORY).write(50_000, 50_000);
        disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
        disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        missed.boot();

        stage.await(
                "the advice",
                () -> missed.replicaRole() instanceof Looking looking
                        && looking.why()
                                .contains(
                                        "has missed a restore or a recovery, stop it and move its version-2 directories aside"));
        missed.wipe();
        requireAllRecovered();
    }

    @Test
    void aServerThatMissedARestoreJoinsAtTheHighestEpoch() throws IOException {
        loseEnsemble();
        disaster.useEpoch(EpochMargin.EPOCH_MAX);
        disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
        disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
        requireAllRecovered();
    }

    @Test
    void aRestoreCanBeRepeatedAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            loseEnsemble();
            stage.peer(2).wipe();
            finished = disaster.restore(stage.peer(1), backup, step);
            disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
            disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
            requireAllRecovered();
        }
    }

    @Test
    void twoRestoresOfOneBackupOnNewDisksIssueRisingTokens() throws IOException {
        start(1, 0, 1);
        SimPeer server = stage.peer(1);
        for (int i = 0; i < 2; i++) {
            server.wipe();
            stage.pass(10_000);
            disaster.giveUp();
            disaster.restore(server, backup, Disaster.NO_CRASH);
            stage.simulation().world().witness().returnsToOrigin();
            requireAllRecovered();
        }
    }

    @Test
    void anAdminRestoreRaisesTokensAndRevivesNoSession() throws IOException {
        start(1, 0, 1);
        SimPeer server = stage.peer(1);
        Probe expired = Probe.at(server, 1_000);
        Probe live = stage.session(server);
        stage.done(expired.createEphemeral("/held"));
        Tree given = Disaster.treeOf(server.process().snapshotOfTree());
        stage.await("the expiry", () -> !stage.has(server, "/held"));
        Probe later = stage.session(server);
        disaster.tryLock(server);
        disaster.giveUp();
        server.deliver(() -> server.process().restore(given));
        stage.leaderOf(1).crash();
        stage.boot(1);
        disaster.requireHigherToken(stage.leaderOf(1));
        List<Probe> resumed =
                List.of(Probe.resume(expired, server), Probe.resume(later, server), Probe.resume(live, server));
        stage.pass(100);
        assertThat(resumed).extracting(Probe::isOpen).containsExactly(false, false, true);
        assertThat(stage.has(server, "/held")).isFalse();
        assertThat(Zxid.epoch(server.tree().lastZxid()))
                .as("a margin for a lost server's elections")
                .isGreaterThan(4_096);
    }
}
