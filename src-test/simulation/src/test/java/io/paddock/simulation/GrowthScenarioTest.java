package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.storage.markers.StandaloneFile;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator lists a standalone server or an ensemble of one with further servers (hazard H56). */
class GrowthScenarioTest extends HabitFixture {

    @Test
    void emptyServersElectAFormerSoleVoter() {
        writeAsSoleVoter();
        requireHarmless();
    }

    @Test
    void aFormerSoleVoterRefusesAnEnsembleThatHasFormedWithoutIt() {
        writeAsSoleVoter();
        startAndServe(second, third);

        assertExits(first, "To keep these writes");
    }

    /** Each zxid rollover begins an epoch, as if another leader had adopted the history. */
    @Test
    void aSoleVotersWritesStayProtectedInLaterEpochs() {
        use(3, new ZabOptions(200, 2_000, 1_000, 500, 20, false));
        operator.startAsSoleVoter(first);
        for (int i = 0; i < 30; i++) {
            operator.writes().write(first, false);
            operator.pass(100);
        }
        kill(first);

        assertThat(filesOf(first).epochs().current()).isGreaterThan(2);
        requireHarmless();
    }

    @Test
    void aReconfigurationToOneVoterProtectsItsWritesUntilAnotherVoterHasThem() {
        Stage stage = Stage.ofChangingMembers(2, 1);
        stage.boot(1, 2, 3);
        SimPeer leader = stage.leaderOf(1, 2, 3);
        Probe session = stage.session(leader);
        String other = Long.toString(3 - leader.sid());

        stage.done(session.send(OpCode.RECONFIG, new Reconfig(null, other, null, -1), MembersScenarioTest.SUPER));
        stage.await("the mark", () -> leader.storage().files().contains(StandaloneFile.NAME));
        stage.done(session.send(
                OpCode.RECONFIG, new Reconfig(Members.line(3, true), null, null, -1), MembersScenarioTest.SUPER));
        stage.await("its end", () -> !leader.storage().files().contains(StandaloneFile.NAME));
    }

    @Test
    void serversThatHaveHeardOfASoleVoterDoNotServeWithoutIt() {
        writeAsSoleVoter();
        start(first, second, third);
        operator.await(() -> first.replicaRole() instanceof Establishing);
        kill(first);

        assertNoneServes();
        requireHarmless();
    }

    /** The sole voter may have been behind them when their data was deleted. */
    @Test
    void serversThatHaveHadDataDoNotBeginBesideAFormerMember() {
        formEnsemble();
        kill(first);
        write(second);
        kill(second, third);
        filesOf(second).deleteVersion2();
        filesOf(third).deleteVersion2();
        operator.startAsSoleVoter(first);
        kill(first);

        start(first, second, third);
        assertNoneServes();
    }

    /** The run gives the server an epoch, but no transaction. It must still count as a voter that has lost its data. */
    @Test
    void anEmptiedVoterDoesNotVoteAfterAnUnusedRunAsSoleVoter() {
        formEnsemble();
        kill(third);
        operator.pass(5_000);
        write(second);
        kill(first, second);
        emptyAndRunAsSoleVoter(first);

        start(first, third);
        assertNoneServes();
        requireSafe();
    }

    @Test
    void anEmptiedVoterRejoinsAfterAnUnusedRunAsSoleVoter() {
        formEnsemble();
        write(second);
        kill(first);
        snapshot(second);
        snapshot(third);
        kill(second, third);
        startAndServe(second, third);
        emptyAndRunAsSoleVoter(first);

        requireHarmless();
    }

    private void emptyAndRunAsSoleVoter(SimPeer server) {
        filesOf(server).deleteVersion2();
        operator.startAsSoleVoter(server);
        operator.await(server::serves);
        kill(server);
    }

    @Test
    void serversThatWereEachTriedStandaloneFormAnEnsemble() {
        for (SimPeer server : operator.servers()) {
            operator.startStandalone(server);
            read(server, (int) server.sid());
            createAndDelete(server);
            kill(server);
        }
        requireHarmless();
    }

    @Test
    void aServerThatWasTriedAsAnEnsembleOfOneCountsAsNew() {
        operator.startAsSoleVoter(second);
        createAndDelete(second);
        kill(second);
        writeAsSoleVoter();

        requireHarmless();
    }

    /** The voter's tree is empty, but its history has a delete that the observer lacks. Only the observer lists itself. */
    @Test
    void aPromotedObserverDoesNotBringBackWhatItsSoleVoterHasDeleted() {
        Stage stage = new Stage(1, 1);
        stage.peer(1).edit(Members.majority(1, 0));
        stopObserverWithZnode(stage);

        deleteZnodeAndPromoteObserver(stage);
    }

    /** A restore, or a power failure during the observer's first sync, loses the file. */
    @Test
    void aSoleVoterThatListsAnObserverWritesItsRecordAgain() {
        Stage stage = new Stage(1, 1);
        stopObserverWithZnode(stage);
        stage.peer(1).kill("for a restore");
        filesOf(stage.peer(1)).deleteHadDataFile();
        stage.boot(1);

        deleteZnodeAndPromoteObserver(stage);
    }

    private static void stopObserverWithZnode(Stage stage) {
        stage.boot(1, 2);
        stage.done(stage.session(stage.leaderOf(1, 2)).create("/a"));
        stage.await("the observer's copy", () -> stage.has(stage.peer(2), "/a"));
        stage.pass(1_000);
        stage.peer(2).kill("for its promotion");
    }

    private static void deleteZnodeAndPromoteObserver(Stage stage) {
        stage.done(stage.session(stage.leaderOf(1)).send(OpCode.DELETE, new Delete(Path.of("/a"), -1)));
        stage.peer(1).kill("for the new member list");

        List.of(1L, 2L).forEach(sid -> stage.peer(sid).edit(Members.majority(2, 0)));
        stage.boot(1, 2);

        assertThat(stage.has(stage.leaderOf(1, 2), "/a")).isFalse();
    }

    /** The sole voter loses power just after a reconfiguration has given its observer a vote. Its tree is empty. */
    @Test
    void aSoleVoterWithAnObserverKeepsItsEpochs() {
        SeededRun.of(-3974165115578049371L, Profile.POWER, Trace.Told.NOTHING).run();
    }

    @Test
    void settingAnEmptyHistoryAsideMayBeInterruptedAnywhere() {
        boolean finished = false;
        for (int changes = 0; !finished; changes++) {
            use(3, ZabOptions.of(200, 10, 5));
            operator.startAsSoleVoter(first);
            createAndDelete(first);
            kill(first);
            first.storage().losePowerAfter(changes);
            start(first);
            finished = first.isUp();
            first.storage().losePowerAfter(-1);
            requireHarmless();
        }
    }

    @Test
    void aLateCopyJoinsIfTheEnsembleHasItsLastWrite() {
        growWithoutThird(false);
        requireHarmless();
    }

    @Test
    void aLateCopyWithoutProofKeepsItsData() {
        growWithoutThird(true);
        assertExits(third, "To take the ensemble's data instead");
    }

    /** The snapshot of its stop leaves the source without any transaction in memory. */
    @Test
    void aSourceThatHasWrittenSinceItWasCopiedLeadsItsCopies() {
        first.storage().useSeparateLogDirectory(true);
        writeAsSoleVoter();
        List.of(second, third).forEach(server -> filesOf(server).copyVersion2From(filesOf(first)));
        operator.startAsSoleVoter(first);
        write(first);
        operator.stop(List.of(first));

        requireHarmless();
    }

    /** The leader has no transaction of the copy any more, and has changed the tree. */
    private void growWithoutThird(boolean endsWithDelete) {
        use(3, new ZabOptions(200, 2_000, 1_000, 2, ZabOptions.COUNTER_MAX, false));
        operator.startStandalone(first);
        write(first);
        if (endsWithDelete) {
            createAndDelete(first);
        }
        kill(first);
        List.of(second, third).forEach(server -> filesOf(server).copyVersion2From(filesOf(first)));
        startAndServe(first, second);
        write(first);
        write(first);
    }

    private void writeAsSoleVoter() {
        operator.startAsSoleVoter(first);
        write(first);
        kill(first);
    }
}
