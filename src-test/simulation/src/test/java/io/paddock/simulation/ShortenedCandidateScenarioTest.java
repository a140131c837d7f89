package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.wire.PacketType;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A log that has lost its end may win an election, but only if it has every committed transaction (H42). */
class ShortenedCandidateScenarioTest {

    /** All servers are down. Only the servers from that one on have /newest, and their files are copies of running servers. */
    private static Stage withNewestCopies(int voters, long firstCopy) throws IOException {
        Stage stage = new Stage(voters);
        long[] all = LongStream.rangeClosed(1, voters).toArray();
        stage.boot(all);
        assertThat(stage.leaderOf(all).sid()).isEqualTo(voters);
        Probe probe = stage.session(stage.peer(voters));
        stage.pass(50);
        List<SimPeer> copies =
                LongStream.rangeClosed(firstCopy, voters).mapToObj(stage::peer).toList();
        stage.part(copies);
        probe.create("/newest");
        stage.pass(50);
        killAll(stage);
        stage.mend();
        for (SimPeer copy : copies) {
            copy.storage().markNextLog();
        }
        return stage;
    }

    private static void killAll(Stage stage) {
        stage.simulation().peers().values().forEach(peer -> peer.kill("test"));
    }

    /** All servers are down. Servers 2 and 3 have /a and then /precious, and server 1 has neither. */
    private static Stage withLaggingVoter() {
        Stage stage = new Stage(3);
        stage.boot(1, 2, 3);
        Probe probe = stage.session(stage.leaderOf(1, 2, 3));
        stage.pass(50);
        stage.peer(1).kill("test");
        stage.done(probe.create("/a"));
        stage.done(probe.create("/precious"));
        stage.pass(1_100);
        killAll(stage);
        return stage;
    }

    /** Server 3 also has a later epoch than the others, and has lost /precious. */
    private static Stage withLaterEpochAndLostWrite() {
        Stage stage = withLaggingVoter();
        stage.boot(2, 3);
        stage.await("server 3 ends discovery", () -> stage.peer(3).replicaRole().hasQuorumOfPromises());
        stage.peer(2).kill("test");
        stage.pass(100);
        stage.peer(3).kill("test");
        assertThat(stage.peer(3).currentEpochOnDisk())
                .isGreaterThan(stage.peer(2).currentEpochOnDisk());
        stage.peer(3).storage().loseEndOfLog(20);
        return stage;
    }

    @Test
    void aCopyThatIsAheadOfAnIntactQuorumLeads() throws IOException {
        Stage stage = withNewestCopies(3, 3);
        stage.boot(3, 1);
        stage.pass(10_000);
        assertThat(stage.peer(3).withholds()).isTrue();
        stage.boot(2);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(3);
        stage.peer(3).kill("test");
        assertThat(stage.has(stage.leaderOf(1, 2), "/newest")).isTrue();
    }

    @Test
    void anIntactQuorumWaitsForASlowCopy() throws IOException {
        Stage stage = withNewestCopies(3, 3);
        stage.boot(3, 1);
        stage.pass(1_000);
        stage.peer(3).pause(900);
        stage.boot(2);
        stage.await("server 2 is elected", stage.peer(2)::listens);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/newest")).isTrue();
    }

    @Test
    void aCopyIsNotACandidateAgainstAQuorumThatHasALeader() throws IOException {
        Stage stage = new Stage(3);
        stage.boot(1, 2, 3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create("/a"));
        stage.pass(50);
        stage.peer(1).kill("test");
        stage.peer(1).storage().markNextLog();
        stage.boot(1);
        stage.await(
                "a decision", () -> stage.peer(1).restores() || !stage.peer(1).withholds());
        assertThat(stage.peer(1).restores()).isTrue();
    }

    @Test
    void aCopyLeadsFiveVotersOfWhichOneIsAbsent() throws IOException {
        Stage stage = withNewestCopies(5, 5);
        stage.boot(5, 1, 2);
        stage.pass(10_000);
        assertThat(stage.peer(5).withholds()).isTrue();
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3, 5), "/newest")).isTrue();
    }

    @Test
    void aCopyThatLosesTheElectionIsRestoredAndPromisesNothing() throws IOException {
        Stage stage = withNewestCopies(5, 4);
        stage.boot(4, 5, 1, 2);
        stage.pass(1_000);
        stage.peer(5).pause(100);
        stage.boot(3);
        stage.pass(80);
        assertThat(stage.peer(4).withholds()).isFalse();
        stage.await("server 4 is restored", stage.peer(4)::restores);
        assertThat(stage.has(stage.leaderOf(1, 2, 3, 4, 5), "/newest")).isTrue();
    }

    @Test
    void aCopyIsACandidateBeforeZooKeeperStopsWaiting() throws IOException {
        Stage stage = withNewestCopies(3, 3);
        long zxid = stage.peer(1).durable().zxid;
        Stranger first = stage.stranger(1);
        Stranger second = stage.stranger(2);
        stage.boot(3);
        for (Stranger voter : List.of(first, second)) {
            voter.has(stage.peer(1).durable(), 1);
            voter.votesOnce(2, zxid, 1, 1);
            voter.tells(3);
        }
        stage.pass(50);
        assertThat(stage.peer(3).withholds()).isFalse();
        long newest = stage.peer(3).durable().zxid;
        for (Stranger voter : List.of(first, second)) {
            voter.votesOnce(3, newest, 1, 1);
            voter.tells(3);
        }
        stage.await("server 3 is elected", stage.peer(3)::listens);
        first.dial(3);
        stage.await("a link", first::isLinked);
        first.introduces(1);
        second.awaitsEpochOf(stage, 3, 1);
        stage.pass(50);
        first.promises(zxid, 1);
        stage.pass(200);
        assertThat(first.last(PacketType.NEW_LEADER)).isNull();
        second.promises(zxid, 1);
        stage.await("NEWLEADER", () -> first.last(PacketType.NEW_LEADER) != null);
    }

    @Test
    void anOldVoteDoesNotMakeAShortenedLogTheLeader() {
        Stage stage = withLaggingVoter();
        stage.peer(2).storage().loseEndOfLog(20);
        Stranger old = stage.stranger(3);
        old.has(stage.peer(3).durable(), 1);
        old.votesOnce(3, stage.peer(1).durable().zxid, 1, 1);
        stage.boot(1, 2);
        old.tells(2);
        stage.await("server 2 is elected", () -> stage.peer(2).replicaRole() instanceof Establishing);
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(2).serves()).isFalse();
        stage.withdraw(3);
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }

    @Test
    void aLaterEpochDoesNotSufficeToMakeAShortenedLogACandidate() {
        Stage stage = withLaterEpochAndLostWrite();
        stage.boot(1, 2, 3);
        stage.await("a decision", () -> stage.peer(2).serves() || !stage.peer(3).withholds());
        assertThat(stage.peer(2).serves()).isTrue();
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }

    @Test
    void withoutAnIntactQuorumALaterEpochYieldsToALaterZxid() throws IOException {
        Stage stage = withLaterEpochAndLostWrite();
        stage.peer(1).storage().markNextLog();
        stage.boot(1, 2, 3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }

    @Test
    void withoutAnIntactQuorumAShortenedLogNeedsAllPromises() throws IOException {
        Stage stage = withLaterEpochAndLostWrite();
        stage.peer(1).storage().markNextLog();
        stage.simulation().world().network().block(2, 3);
        stage.boot(1, 2, 3);
        stage.pass(10_000);
        stage.mend();
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }

    @Test
    void aCopyThatIsNeverElectedStopsBeingACandidate() throws IOException {
        Stage stage = withNewestCopies(3, 3);
        long zxid = stage.peer(1).durable().zxid;
        stage.stranger(1).votes(2, zxid, 1);
        stage.stranger(2).votes(2, zxid, 1);
        stage.boot(3);
        stage.await("server 3 is a candidate", () -> !stage.peer(3).withholds());
        stage.pass(15_000);
        assertThat(stage.simulation().runUntil(10_000, () -> !stage.peer(3).withholds()))
                .isFalse();
    }

    @Test
    void anIntactQuorumElectsALeaderIfItCannotReachTheCopy() throws IOException {
        Stage stage = withNewestCopies(3, 3);
        stage.simulation().world().network().block(1, 3);
        stage.boot(1, 2, 3);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isNotEqualTo(3);
    }

    @Test
    void votersThatRotateCandidatesDoNotWaitForAWithheldLogInEveryRound() {
        Stage stage = withLaggingVoter();
        stage.peer(2).storage().loseEndOfLog(20);
        stage.simulation().world().network().block(1, 3);
        stage.boot(1, 2, 3);
        stage.pass(10_000);
        stage.mend();
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }
}
