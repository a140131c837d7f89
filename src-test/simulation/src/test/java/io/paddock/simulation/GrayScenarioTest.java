package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.Ping;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.simulation.GrayFaults.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small faults under which ZooKeeper stays available, with the shipped limits (H53). The voter with the highest id leads at first. */
class GrayScenarioTest {
    private static final long FOREVER_MS = 10_000_000;

    private Stage stage;
    private ClientStage clients;

    // Elections.

    @Test
    void recurringPausesOfTheLeaderEndDeadSessionsAndKeepLiveOnes() {
        repeat(3, new Conditions(Stall.LEADER_PAUSES, 1_600, 1_600, 0, false, 0, 0));
        repeat(5, new Conditions(Stall.LEADER_PAUSES, 3_000, 3_000, 0, false, 0, 0));
    }

    @Test
    void aLeaderIsKeptWhileNoQuorumCouldReplaceIt() {
        repeat(3, new Conditions(Stall.LEADER_PAUSES, 4_400, 4_400, 1, false, 0, 0));
    }

    @Test
    void aLeaderIsKeptWhileNewConnectionsFail() {
        repeat(3, new Conditions(Stall.LEADER_PAUSES, 1_600, 1_600, 0, true, 0, 0));
    }

    @Test
    void aLeaderIsKeptWhileAnElectionWouldTakeLongerThanItsPause() {
        repeat(3, new Conditions(Stall.LEADER_PAUSES, 1_600, 1_600, 0, false, 1_000, 0));
    }

    @Test
    void oneSlowFsyncIsEnoughToKeepALeaderThatPauses() {
        start(3, 0);
        ClientSession writer = clients.connect(1);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(1_000));
        writer.send(set(A));
        stage.pass(1_100);
        stage.peer(3).pause(1_600);
        stage.pass(10_000);
        assertThat(leaders()).isEqualTo(1);
    }

    @Test
    void aSingleSlowFsyncStopsDelayingTheFailover() {
        start(3, 0);
        ClientSession writer = clients.connect(2);
        clients.hangDisks(1_000, 1);
        writer.send(set(A));
        stage.pass(1_000 + 4 * 1_000);
        requireFastFailover();
    }

    @Test
    void twoSlowFsyncsStopDelayingTheFailover() {
        start(3, 0);
        slowDownFsyncs(1_000, clients.connect(2));
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(0));
        stage.pass(4 * 1_000);
        requireFastFailover();
    }

    @Test
    void slowFsyncsDoNotAgeWhileTheLeaderPauses() {
        start(3, 0);
        slowDownFsyncs(1_000, clients.connect(2));
        stage.pass(2_000);
        stage.peer(3).pause(2_900);
        stage.pass(10_000);
        assertThat(leaders()).isEqualTo(1);
    }

    /** An idle client loses its connection 2 s after the hang at the earliest, and gives up its session a timeout later. */
    @Test
    void aLeaderThatHangsRightAfterASlowFsyncIsReplacedWithinAShortSessionTimeout() {
        start(3, 0);
        ClientSession writer = clients.connect(2);
        clients.hangDisks(2_600, 1);
        writer.send(set(A));
        stage.pass(2_700);
        stage.peer(3).pause(FOREVER_MS);
        stage.pass(7_000);
        assertThat(leaders()).isEqualTo(2);
    }

    /** New connections among the followers work before their old connections to the leader do. */
    @Test
    void outagesOfTheWholeNetworkCauseNoElection() {
        repeat(3, new Conditions(Stall.NETWORK_DROPS, 2_000, 4_400, 0, false, 0, 0));
        repeat(5, new Conditions(Stall.NETWORK_DROPS, 2_000, 4_400, 0, false, 0, 0));
    }

    /** The followers find each other 100 ms before the leader resumes, and their old connections recover later. */
    @Test
    void theLeaderGetsALastChanceToRespond() {
        start(3, 0);
        clients.network().stallQuorumPort(3);
        clients.network().cut(1, 2);
        EnsembleRole following = stage.peer(2).replicaRole();
        stage.peer(3).pause(1_880);
        stage.pass(1_500);
        clients.network().mendWithBackoff(0);
        stage.pass(1_500);
        stage.mend();
        stage.pass(1_000);
        assertThat(stage.peer(2).replicaRole()).isSameAs(following);
        assertThat(leaders()).isEqualTo(1);
    }

    @Test
    void aFollowerWhoseDiskIsStalledDoesNotHelpToReplaceTheLeader() {
        start(3, 0);
        clients.hangDisks(5_000, 1);
        clients.connect(2).send(set(A));
        stage.pass(100);
        EnsembleRole following = stage.peer(2).replicaRole();
        stage.peer(3).pause(2_000);
        stage.pass(8_000);
        assertThat(stage.peer(2).replicaRole()).isSameAs(following);
        assertThat(leaders()).isEqualTo(1);
    }

    @Test
    void aLookingVoterCountsTowardASuccessorsQuorum() {
        start(3, 0);
        stage.peer(1).kill("restart");
        stage.peer(3).pause(FOREVER_MS);
        stage.boot(1);
        stage.pass(1_600);
        assertThat(stage.peer(2).leads()).isTrue();
    }

    @Test
    void aLeaderThatHangsAfterAFalseAlarmIsReplacedAsFast() {
        for (long laterMs : new long[] {500, 4_000, 45_000}) {
            start(3, 0);
            stage.peer(3).pause(1_600);
            stage.pass(1_600 + laterMs);
            assertThat(leaders()).isEqualTo(2);
            ClientSession idle = clients.connect(1, 6_000);
            stage.pass(1_500);
            requireFastFailover();
            idle.send(new Ping());
            clients.requireKept(idle);
        }
    }

    @Test
    void aSecondLeaderThatHangsIsReplacedAsFast() {
        start(5, 0);
        clients.pinging(clients.connect(1));
        requireFastFailover();
        stage.pass(10_000);
        requireFastFailover();
    }

    @Test
    void everyLongPauseOfALeaderCausesOneFailover() {
        start(3, 0);
        for (int i = 0; i < 12; i++) {
            stage.leaderOf(1, 2, 3).pause(1_600);
            stage.pass(9_000);
            assertThat(leaders()).isEqualTo(i + 2);
        }
    }

    @Test
    void anObserverFollowsTheSuccessorAtOnce() {
        start(3, 1);
        stage.peer(3).pause(FOREVER_MS);
        stage.pass(1_700);
        assertThat(clients.masterOf(4)).isEqualTo(2);
    }

    @Test
    void anObserverLeavesAHungObserverMaster() {
        stage = Stage.of(Members.majority(3, 1), 0, Variant.OBSERVER_MASTERS, ServerOptions.SHIPPED.zab());
        clients = new ClientStage(stage);
        long master = clients.masterOf(4);
        stage.peer(master).pause(FOREVER_MS);
        stage.pass(1_700);
        assertThat(clients.masterOf(4)).isNotEqualTo(master);
    }

    /** A firewall has forgotten the only follower's connection, and new connections work. */
    @Test
    void aFollowerReplacesADeadConnectionToALeaderThatResponds() {
        start(3, 0);
        stage.peer(1).kill("maintenance");
        ClientSession client = clients.connect(2);
        clients.network().cut(2, 3);
        clients.network().cut(3, 2);
        clients.network().mendWithBackoff(FOREVER_MS);
        List<Response> responses = new ArrayList<>();
        client.send(set(A), responses::add);
        stage.pass(7_500);
        assertThat(responses).hasSize(1);
    }

    /** ZooKeeper repeats its last vote on each new connection, and never says that it has found a leader since. */
    @Test
    void aVoteFromAnEarlierElectionDoesNotCountTowardASuccessorsQuorum() {
        start(3, 0);
        stage.peer(1).kill("ZooKeeper takes its place");
        Stranger follower = stage.stranger(1);
        follower.looks(2, 0, 0);
        stage.pass(3_000);
        EnsembleRole following = stage.peer(2).replicaRole();
        stage.peer(3).pause(3_000);
        stage.pass(800);
        follower.looks(2, 0, 0);
        stage.pass(4_000);
        assertThat(stage.peer(2).replicaRole()).isSameAs(following);
    }

    @Test
    void aSuspectingObserverAndALookingZooKeeperDoNotFloodEachOther() {
        start(3, 1);
        stage.peer(1).kill("ZooKeeper takes its place");
        Stranger voter = stage.stranger(1);
        voter.votes(1, -1, 0);
        voter.respondsToNonVoters();
        stage.peer(3).pause(FOREVER_MS);
        clients.network().takeCounts();
        stage.pass(3_000);
        assertThat(clients.network().takeCounts().get("4 to 1")).isLessThan(30);
    }

    // Connections.

    @Test
    void theClientsOfAFollowerThatCannotReachTheLeaderMoveAfterFourSeconds() {
        start(3, 0);
        ClientSession client = clients.pinging(clients.connect(1));
        clients.network().cut(1, 3);
        clients.network().cut(3, 1);
        stage.pass(3_700);
        clients.requireConnected(client);
        stage.pass(1_000);
        assertThat(client.isEstablished()).isFalse();
    }

    /** The follower could never connect again, so it must not give up its connection. */
    @Test
    void aFollowerThatIsCutOffStaysWhileNewConnectionsFail() {
        start(3, 0);
        EnsembleRole following = stage.peer(1).replicaRole();
        clients.network().refuseNewConnections(true);
        clients.network().cut(3, 1);
        stage.pass(6_000);
        stage.mend();
        stage.pass(1_000);
        assertThat(stage.peer(1).replicaRole()).isSameAs(following);
    }

    @Test
    void anIsolatedServerKeepsItsClientsUntilTheSyncLimit() {
        for (long sid : new long[] {1, 3}) {
            start(3, 0);
            clients.connect(2, 4_000).disconnect();
            ClientSession client = clients.pinging(clients.connect(sid));
            stage.isolate(sid);
            stage.pass(9_700);
            clients.requireConnected(client);
            stage.pass(1_000);
            assertThat(client.isEstablished()).isFalse();
        }
    }

    /** The old leader logs one more write, and joins its successor before that is established. */
    @Test
    void aLeaderThatResumesDuringTheFailoverKeepsItsClients() {
        start(3, 0);
        ClientSession client = clients.connect(3);
        stage.peer(3).pause(FOREVER_MS);
        client.send(set(A));
        stage.await("server 1 synchronizes", () -> stage.peer(1).replicaRole() instanceof Synchronizing);
        stage.pass(1);
        clients.hangDisks(1_000, 1);
        stage.peer(3).pause(0);
        clients.requireKept(client);
    }

    /** Server 1 learns only after 3 s that the ensemble works, and can join it at once. */
    @Test
    void aFollowerWhoseCandidateFailedGetsTimeToJoinTheWinner() {
        start(3, 0);
        ClientSession client = clients.pinging(clients.connect(1, 30_000));
        stage.peer(3).pause(FOREVER_MS);
        stage.await("server 1 has a candidate", () -> stage.peer(1).replicaRole() instanceof Discovering);
        clients.cutOff(1);
        stage.peer(3).pause(0);
        stage.pass(3_000);
        stage.mend();
        clients.network().congest(30);
        clients.awaitAllServing();
        clients.requireKept(client);
    }

    /** Server 2 gives up because the others turn to server 3. It learns only after 3 s that the ensemble works. */
    @Test
    void aServerThatWasElectedInVainGetsTimeToJoinTheWinner() {
        start(3, 0);
        ClientSession client = clients.pinging(clients.connect(2, 30_000));
        stage.peer(3).pause(FOREVER_MS);
        stage.await("server 2 is elected", () -> stage.peer(2).replicaRole() instanceof Establishing);
        stage.peer(1).kill("test");
        stage.pass(900);
        for (long sid : new long[] {1, 3}) {
            clients.network().notify(sid, 2, Notification.of(PeerState.LOOKING, new Vote(3, 0, 1), 1, ""));
        }
        stage.pass(20);
        clients.cutOff(2);
        stage.boot(1);
        stage.peer(3).pause(0);
        stage.pass(2_300);
        stage.mend();
        clients.network().congest(30);
        clients.awaitAllServing();
        clients.requireKept(client);
    }

    /** The followers that have left see no quorum for the leader, and are too few to elect another. */
    @Test
    void aLeaderStepsDownAtOnceIfOnlyAServerThatIsDownCouldCompleteItsQuorum() {
        start(5, 0);
        stage.peer(1).kill("maintenance");
        long before = leaders();
        clients.network().breakLinksOf(2);
        clients.network().breakLinksOf(4);
        stage.pass(1_000);
        assertThat(leaders()).isEqualTo(before + 1);
    }

    /** The votes of its followers are lost in the cut. Until it has rejoined, the ensemble cannot replace its successor cheaply. */
    @Test
    void aLeaderThatWasCutOffForATickRejoinsAsSoonAsItsConnectionsEnd() {
        start(3, 0);
        stage.isolate(3);
        stage.pass(2_500);
        stage.mend();
        stage.pass(700);
        assertThat(stage.peer(3).leads()).isFalse();
        assertThat(clients.masterOf(3)).isEqualTo(2);
    }

    /** The observer asks only after the vote, and the voters then need 5 s to write the epoch. */
    @Test
    void anObserverThatMissedTheVoteKeepsItsClientsUntilTheLeaderServes() {
        start(3, 1);
        ClientSession client = clients.pinging(clients.connect(4, 30_000));
        stage.pass(500);
        stage.peer(4).pause(600);
        clients.hangDisks(5_000, 1, 2);
        stage.peer(3).kill("crash");
        stage.pass(6_000);
        clients.requireKept(client);
    }

    /** A new connection takes longer than the interval between two attempts. The leader responds one trip after the followers. */
    @Test
    void followersOnASlowNetworkWaitForTheLeadersResponse() {
        for (long dropMs = 1_500; dropMs < 2_500; dropMs += 100) {
            repeat(5, new Conditions(Stall.NETWORK_DROPS, dropMs, dropMs, 0, false, 0, 620));
        }
    }

    /** ZooKeeper's followers would still be waiting for the leader. */
    @Test
    void aFailedFailoverKeepsTheClientsUntilTheSyncLimit() {
        start(3, 0);
        ClientSession[] kept = busyClientsAt(1, 2);
        stage.peer(3).pause(7_000);
        stage.await(
                "a follower leaves",
                () -> !stage.peer(1).serves() || !stage.peer(2).serves());
        stage.isolate(1);
        stage.pass(6_000);
        stage.mend();
        clients.requireKept(kept);
    }

    @Test
    void anIsolatedServerRefusesAReconnectingClient() {
        start(3, 0);
        ClientSession client = clients.connect(2);
        client.disconnect();
        ClientSession newcomer = clients.newClient(30_000, ClientSession.ANYBODY);
        stage.isolate(1);
        stage.pass(1_100);
        client.connect(stage.peer(1), 0);
        newcomer.connect(stage.peer(1), 0);
        stage.pass(100);
        assertThat(client.socket()).isNull();
        assertThat(newcomer.socket()).isNull();
    }

    @Test
    void aFollowerOfALeaderWithoutAQuorumRefusesAReconnectingClient() {
        start(5, 0);
        ClientSession client = clients.connect(2);
        client.disconnect();
        stage.part(List.of(stage.peer(1), stage.peer(5)));
        stage.pass(1_700);
        client.connect(stage.peer(1), 0);
        stage.pass(100);
        assertThat(client.socket()).isNull();
    }

    /** A ZooKeeper observer would keep responding to clients whose sessions a new leader expires. */
    @Test
    void anObserverMasterThatIsCutOffDisconnectsAnObserverWithoutDeadlines() {
        stage = Stage.of(Members.majority(3, 1), 0, Variant.OBSERVER_MASTERS, ServerOptions.SHIPPED.zab());
        clients = new ClientStage(stage);
        stage.peer(4).kill("ZooKeeper takes its place");
        Stranger observer = stage.stranger(4);
        clients.network().dial(4, 1, Party::listensForObservers);
        stage.await("a connection", observer::isLinked);
        observer.send(PacketType.OBSERVER_INFO, 0, new LearnerInfo(4, LearnerInfo.PROTOCOL_VERSION, 0).toBytes());
        stage.await("LEADERINFO", () -> observer.last(PacketType.LEADER_INFO) != null);
        observer.promises(0, 0);
        stage.await("NEWLEADER", () -> observer.last(PacketType.NEW_LEADER) != null);
        observer.send(PacketType.ACK, observer.last(PacketType.NEW_LEADER).zxid());
        stage.await("UPTODATE", () -> observer.last(PacketType.UP_TO_DATE) != null);

        stage.part(List.of(stage.peer(1), stage.peer(4)));
        stage.pass(1_200);
        assertThat(observer.isLinked()).isFalse();
    }

    /** Leaving is the only way to close the connections in time. */
    @Test
    void withoutConfirmationsAFollowerLeavesAtTheLeaderTimeout() {
        stage = new Stage(3, 0, ServerOptions.SHIPPED.zab()).withoutMarkers();
        clients = new ClientStage(stage);
        stage.isolate(1);
        stage.pass(1_100);
        assertThat(stage.peer(1).serves()).isFalse();
    }

    /** Idle clients with a session of 10 s, which ping as rarely as ZooKeeper's client does. */
    @Test
    void aSlowNetworkDisconnectsNoClient() {
        start(3, 0);
        List<ClientSession> idle = LongStream.of(1, 2, 3)
                .mapToObj(sid -> clients.connect(sid, 10_000))
                .toList();
        clients.network().congest(600);
        for (int ping = 0; ping < 30; ping++) {
            idle.forEach(client -> client.send(new Ping()));
            stage.pass(3_340);
            clients.requireConnected(idle.toArray(ClientSession[]::new));
            assertThat(idle).allMatch(client -> client.trust().trustedUntilMs() > stage.nowMs());
        }
    }

    // Sessions.

    /** The follower closes the connection at its deadline, and the client can reconnect only after the outage. */
    @Test
    void aSessionSurvivesAnOutageThatIsLongerThanItsTimeout() {
        start(3, 0);
        ClientSession client = clients.connect(1, 4_000);
        stage.pass(1_000);
        stage.isolate(1);
        stage.isolate(2);
        stage.pass(8_000);
        stage.mend();
        stage.pass(1_500);
        assertThat(stage.peer(3).tree().sessions()).containsKey(client.id());
        assertThat(leaders()).isEqualTo(1);
    }

    /** The pause is shorter than a tick, and no other server can take over. The client's ping may be waiting in a buffer. */
    @Test
    void aSessionSurvivesAShortPauseOfTheLeader() {
        for (long offsetMs = 0; offsetMs < 2_000; offsetMs += 500) {
            start(3, 0);
            stage.peer(1).kill("maintenance");
            stage.pass(offsetMs);
            ClientSession client = clients.connect(3, 4_000);
            stage.pass(3_500);
            stage.peer(3).pause(1_900);
            stage.pass(2_200);
            assertThat(stage.peer(3).tree().sessions()).containsKey(client.id());
        }
    }

    /** L6 lets each pause cost a heartbeat interval, so the session has aged by at most 38 of its 40 s. */
    @Test
    void eachPauseOfTheLeaderCostsASessionAtMostAHeartbeatInterval() {
        start(3, 0);
        ClientSession client = clients.connect(3, 40_000);
        client.disconnect();
        long costMs = clients.world().zabOptions().pingMs() + 50;
        for (long agedMs = costMs; agedMs <= 38_000; agedMs += costMs) {
            stage.peer(3).pause(450);
            stage.pass(450 + 50);
        }
        assertThat(stage.peer(3).tree().sessions()).containsKey(client.id());
    }

    /** The network works for too short a time between the two outages for the client to reconnect. */
    @Test
    void aSessionSurvivesTwoOutagesInARow() {
        start(3, 0);
        ClientSession client = clients.connect(1, 10_000);
        stage.pass(1_000);
        dropNetwork(7_000, 300);
        dropNetwork(8_000, 2_000);
        assertThat(stage.peer(3).tree().sessions()).containsKey(client.id());
    }

    @Test
    void recurringOutagesDoNotKeepADeadSession() {
        start(3, 0);
        repeatUntilExpired(deadSession(10_000), () -> dropNetwork(2_000, 3_000));
    }

    @Test
    void briefPeriodsBetweenOutagesAddUpToExpireADeadSession() {
        for (long worksMs : new long[] {200, 600}) {
            start(3, 0);
            DeadSession dead = deadSession(10_000);
            // The timeout and a tick. L11 alone would allow more, because these periods are as short as its allowance
            // for heartbeats.
            for (long workedMs = 0; workedMs < 12_000; workedMs += worksMs) {
                dropNetwork(2_000, worksMs);
            }
            assertThat(dead.isExpired()).as("%s", dead).isTrue();
        }
    }

    @Test
    void anOutageAddsOnlyItsLengthToADeadSession() {
        start(3, 0);
        DeadSession dead = deadSession(20_000);
        stage.pass(1_000);
        dropNetwork(6_000, 15_500);
        stage.await("the session expires", dead::isExpired);
    }

    @Test
    void recurringOutagesDoNotCountAgainstAReturningClient() {
        start(3, 0);
        ReturningClient client = returningClient(10_000);
        for (int i = 0; i < 30; i++) {
            dropNetwork(2_000, 2_000);
        }
        assertThat(client.returns()).isPositive();
    }

    private void dropNetwork(long ms, long thenWorksMs) {
        stage.isolate(1);
        stage.isolate(2);
        stage.pass(ms);
        stage.mend();
        stage.pass(thenWorksMs);
    }

    @Test
    void aPauseAfterAFailoverAddsOnlyItsLengthToADeadSession() {
        start(3, 0);
        DeadSession dead = deadSession(20_000);
        stage.peer(3).pause(1_600);
        stage.pass(17_000);
        stage.peer(1).kill("so that the leader stays");
        stage.peer(2).pause(3_000);
        stage.pass(10_000);
        assertThat(dead.isExpired()).isTrue();
    }

    @Test
    void aFollowerThatLearnsLateOfADeadSessionDoesNotProlongIt() {
        start(3, 0);
        stage.peer(2).pause(6_000);
        DeadSession dead = deadSession(10_000);
        stage.await("the session expires", dead::isExpired);
    }

    @Test
    void failoversEveryFiveSecondsDoNotKeepADeadSession() {
        start(3, 0);
        repeatUntilExpired(deadSession(30_000), this::pauseLeaderAndWait);
    }

    @Test
    void aVoterThatMissedHeartbeatsDelaysAnExpiryOnlyByThatTime() {
        start(3, 0);
        DeadSession dead = deadSession(30_000);
        stage.pass(20_000);
        stage.peer(1).pause(6_000);
        stage.isolate(1);
        stage.pass(6_000);
        stage.peer(3).kill("crash");
        stage.mend();
        repeatUntilExpired(dead, () -> stage.pass(1_000));
    }

    @Test
    void aRestartedVoterResetsASessionsTimeoutOnlyOnce() {
        start(3, 0);
        DeadSession dead = deadSession(30_000);
        stage.pass(20_000);
        stage.peer(1).kill("restart");
        stage.peer(3).pause(1_600);
        stage.boot(1);
        stage.pass(5_000);
        repeatUntilExpired(dead, this::pauseLeaderAndWait);
    }

    @Test
    void anIdleClientReturnsAlmostAWholeTimeoutAfterTheNewLeaderBegan() {
        start(3, 0);
        ReturningClient client = returningClient(18_000);
        stage.pass(6_000);
        requireFastFailover();
        stage.pass(16_500);
        assertThat(client.returns()).isZero();
        stage.await("the client resumes its session", () -> client.returns() == 1);
    }

    private void pauseLeaderAndWait() {
        stage.leaderOf(1, 2, 3).pause(1_600);
        stage.pass(5_000);
    }

    private DeadSession deadSession(int timeoutMs) {
        return DeadSession.of(
                clients.connect(1, timeoutMs), clients.world(), WorkingLeader.observe(clients.world()), 0);
    }

    private ReturningClient returningClient(int timeoutMs) {
        return ReturningClient.start(clients.world(), WorkingLeader.observe(clients.world()), new Luck(1), timeoutMs);
    }

    /** L11 limits the time meanwhile. */
    private static void repeatUntilExpired(DeadSession dead, Runnable round) {
        for (int i = 0; i < 100 && !dead.isExpired(); i++) {
            round.run();
        }
        assertThat(dead.isExpired()).as("%s", dead).isTrue();
    }

    // Slow disks.

    /** The leader drops the follower at the sync limit. The follower cannot rejoin before its disk has finished. */
    @Test
    void aFollowerWhoseDiskHangsDisconnectsItsClientsWhenTheLeaderDropsIt() {
        start(3, 0);
        ClientSession client = clients.pinging(clients.connect(1));
        clients.hangDisks(20_000, 1);
        client.send(set(A));
        clients.awaitHold(1);
        stage.pass(600);
        assertThat(client.isEstablished()).isFalse();
    }

    /** The client gives each server a third of its timeout, as ZooKeeper's client does. No marker is committed that soon. */
    @Test
    void aClientReconnectsAlthoughAnFsyncTakesLongerThanItsConnectTimeout() {
        for (long second = 1; second <= 3; second++) {
            start(3, 0);
            ClientSession client = clients.connect(2, 10_000);
            client.abandon();
            stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(4_000));
            clients.reconnect(client, 3); // Only the first attempt is answered before the commit.
            stage.pass(3_000);
            client.abandon();
            client.connect(stage.peer(1), 0);
            stage.pass(3_333);
            client.abandon();
            client.connect(stage.peer(second), 0);
            stage.pass(3_333);
            assertThat(client.isEstablished()).isTrue();
            client.send(set(A));
            clients.requireKept(client);
        }
    }

    /** Both connections wait for the same marker, and only the newer one may get it. */
    @Test
    void aMarkerThatANewerConnectionTakesOverFencesTheOlderOne() {
        start(3, 0);
        ClientSession older = clients.connect(3);
        older.disconnect();
        ClientSession newer = clients.twinOf(older, 30_000);
        clients.hangDisks(1_000, 1, 2, 3);
        older.connect(stage.peer(1), 0);
        stage.pass(20);
        newer.connect(stage.peer(2), 0);
        stage.pass(800);
        assertThat(older.isEstablished()).isFalse();
        stage.await("the newer connection has the session", newer::isEstablished);
        stage.pass(100);
        assertThat(older.isEstablished()).isFalse();
    }

    /** The second connection still waits for a confirmation when the marker commits. The third asks at a server that has applied that marker. */
    @Test
    void aNewConnectionDoesNotTakeOverACommittedMarker() {
        start(3, 0);
        ClientSession first = clients.connect(3);
        first.disconnect();
        List<ClientSession> twins =
                Stream.generate(() -> clients.twinOf(first, 30_000)).limit(3).toList();
        stage.pass(1_000);
        clients.network().takeCounts();
        stage.await("a heartbeat", () -> clients.network().takeCounts().containsKey("3 to 1"));
        long before = stage.peer(1).tree().lastZxid();
        clients.hangDisks(40, 1, 2, 3);
        first.connect(stage.peer(2), 0);
        twins.get(0).connect(stage.peer(3), 0);
        stage.await("server 1 applies the marker", () -> stage.peer(1).tree().lastZxid() > before);
        twins.get(1).connect(stage.peer(1), 0);
        stage.pass(20);
        clients.reconnect(twins.get(2), 2);
        stage.pass(100);
        assertThat(twins.get(1).isEstablished()).isFalse();
    }

    /** The marker's acknowledgements were sent before the second request, so they do not show that the leader still leads. */
    @Test
    void aMarkerIsTakenOverOnlyUnderAConfirmedLeader() {
        start(3, 0);
        ClientSession client = clients.connect(1);
        client.abandon();
        clients.hangDisks(500, 3);
        stage.peer(2).kill("maintenance");
        client.connect(stage.peer(3), 0);
        stage.pass(100);
        stage.isolate(3);
        client.abandon();
        client.connect(stage.peer(3), 0);
        stage.pass(600);
        assertThat(client.isEstablished()).isFalse();
    }

    @Test
    void slowDisksElectALeaderAtTheFirstAttemptAndKeepTheClients() {
        start(5, 0);
        ClientSession writer = clients.pinging(clients.connect(1, 40_000));
        slowDownFsyncs(4_200, writer);
        stage.peer(5).kill("test");
        writer.send(set(A));
        stage.await("an election", () -> stage.peer(4).replicaRole() instanceof Establishing);
        EnsembleRole first = stage.peer(4).replicaRole();
        stage.await("the first attempt ends", () -> !stage.peer(4).replicaRole().equals(first));
        assertThat(stage.peer(4).leads()).isTrue();
        clients.requireKept(writer);
    }

    /** The image's limits. No fsync takes as long as {@code initLimit}, but the leader's promise and the follower's together do. */
    @Test
    void aFinishedFsyncCountsAsProgressInDiscovery() {
        stage = new Stage(3, 0, ZabOptions.of(2_000, 5, 2));
        stage.boot(2, 3);
        stage.await("an election", () -> stage.peer(3).replicaRole() instanceof Establishing);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(6_000));
        EnsembleRole first = stage.peer(3).replicaRole();
        stage.simulation().runUntil(60_000, () -> !stage.peer(3).replicaRole().equals(first));
        assertThat(stage.peer(3).leads()).as(stage.simulation().trace().tail()).isTrue();
    }

    /** A new log file takes two fsyncs. Server 1 could help to replace the leader, but cannot join it. */
    @Test
    void aFinishedFsyncCountsAsProgressOfTheLeadersDisk() {
        stage = new Stage(3, 0, ZabOptions.of(2_000, 5, 2));
        stage.boot(2, 3);
        SimPeer leader = stage.leaderOf(2, 3);
        stage.simulation().world().network().block(1, 3);
        stage.boot(1);
        leader.storage().fsyncTakes(3_000);
        EnsembleRole leading = leader.replicaRole();
        stage.session(leader);
        assertThat(leader.replicaRole()).isSameAs(leading);
    }

    private void slowDownFsyncs(long ms, ClientSession writer) {
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(ms));
        for (int i = 0; i < 3; i++) {
            writer.send(set(A));
            stage.pass(2 * ms);
        }
    }

    private static void repeat(int voters, Conditions conditions) {
        Stage running = new Stage(voters, 0, ServerOptions.SHIPPED.zab());
        running.simulation().world().workload().useClientPorts(ClientBudgets.AMPLE);
        running.simulation().bootAll();
        new GrayFaults(running.simulation(), conditions, new Luck(1)).run(60_000);
    }

    private void start(int voters, int observers) {
        stage = new Stage(voters, observers, ServerOptions.SHIPPED.zab());
        clients = new ClientStage(stage);
    }

    private ClientSession[] busyClientsAt(long... sids) {
        return LongStream.of(sids)
                .mapToObj(sid -> clients.pinging(clients.connect(sid)))
                .toArray(ClientSession[]::new);
    }

    private long leaders() {
        return clients.world().witness().establishedCount();
    }

    private void requireFastFailover() {
        long before = leaders();
        stage.simulation().peers().values().stream()
                .filter(peer -> peer.leads() && !peer.pauses())
                .forEach(peer -> peer.pause(FOREVER_MS));
        stage.pass(GrayFaults.FAILOVER_MS_MAX);
        assertThat(leaders()).isEqualTo(before + 1);
    }
}
