package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elections while the servers' static member lists differ, or while some names do not resolve (H36, H51, L9). */
class MemberListScenarioTest {

    private static final List<Long> THREE = List.of(1L, 2L, 3L);

    /** Server 1 agrees with every vote and follows nobody, as a ZooKeeper server with a longer list does. */
    @Test
    void aVoterThatVotesAndNeverFollowsDoesNotProlongTheElection() {
        for (long offsetMs = 0; offsetMs < 4_000; offsetMs += 500) {
            Stage stage = new Stage(3, 0, ZabOptions.of(2_000, 5, 2));
            stage.boot(1, 2, 3);
            stage.leaderOf(1, 2, 3);
            stage.simulation().peers().values().forEach(peer -> peer.kill("test"));
            stage.stranger(1);
            network(stage).misresolve(3, 2, false);
            stage.boot(2);
            stage.pass(offsetMs);
            stage.boot(3);
            stage.pass(30_000);
            network(stage).resolveAll();
            stage.leaderOf(2, 3);
        }
    }

    /** Server 1 is a voter for server 5, but server 5 is not in the list of server 1. */
    @Test
    void serversWithDifferentListsDoNotFloodEachOther() {
        Stage stage = withData(5);
        stage.configure(List.of(1L), List.of(1L, 2L, 3L, 4L));
        stage.boot(1, 5);
        stage.pass(1_000);
        network(stage).takeCounts();
        stage.pass(5_000);
        assertThat(network(stage).takeCounts().get("5 to 1")).isLessThan(30);
    }

    @Test
    void fourServersShrinkToThreeWhileNamesResolveLate() {
        for (long apartMs = 4_000; apartMs <= 12_000; apartMs += 1_000) {
            Stage stage = withData(4);
            stage.configure(List.of(2L, 3L), THREE);
            network(stage).misresolve(3, 2, true);
            stage.boot(1, 2);
            stage.pass(apartMs / 4);
            stage.boot(3);
            stage.pass(apartMs);
            network(stage).resolveAll();
            stage.leaderOf(2, 3);
        }
    }

    /**
     * The same on a busy machine, with the image's limits. Each DNS cache expires at its own time. Server 1 may become the leader before that, because
     * both other servers reach it. {@code -Dshrink.seeds} runs more seeds.
     */
    @Test
    void fourServersShrinkToThreeOnABusyMachine() {
        for (int seed = 0; seed < Integer.getInteger("shrink.seeds", 10); seed++) {
            Luck luck = new Luck(seed);
            Stage stage =
                    withData(new Stage(new Simulation(seed, 4, 0, ZabOptions.of(2_000, 5, 2), Trace.Told.THE_END)));
            stage.configure(List.of(2L, 3L), THREE);
            network(stage).faults(0, 0.5, luck.between(4, 150));
            long pauseMsMax = luck.between(20, 500);
            long[][] stale = {{1, 2}, {1, 3}, {2, 3}, {3, 2}};
            for (long[] way : stale) {
                network(stage).misresolve(way[0], way[1], luck.chance(0.8));
                stage.simulation()
                        .agenda()
                        .after(
                                luck.between(20_000, 50_000),
                                () -> network(stage).resolve(way[0], way[1]));
            }
            for (long sid : THREE) {
                stage.simulation().agenda().after(luck.between(0, 6_000), stage.peer(sid)::boot);
            }
            long resolvedMs = stage.nowMs() + 50_000;
            while (stage.nowMs() < resolvedMs
                    || !(stage.peer(2).serves() && stage.peer(3).serves())) {
                assertThat(stage.nowMs() - resolvedMs)
                        .as("time without a leader, seed %d", seed)
                        .isLessThan(20_000);
                SimPeer starved = stage.peer(luck.between(1, 3));
                if (starved.isUp()) {
                    starved.pause(luck.between(0, pauseMsMax));
                }
                stage.pass(luck.between(50, 500));
            }
        }
    }

    /** Server 5 has the best vote, but only server 1 reaches it. */
    @Test
    void aQuorumSkipsACandidateThatCannotWin() {
        Stage stage = withData(5);
        network(stage).misresolve(5, 2, true);
        network(stage).misresolve(5, 3, false);
        stage.boot(1, 5);
        stage.pass(500);
        stage.boot(2, 3);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isNotEqualTo(5);
    }

    /** The outsider is elected by its own shorter list, but one of its voters cannot connect to it. All servers have backed off before. */
    @Test
    @Tag("long")
    void anElectedCandidateThatCannotLeadDoesNotStarveTheQuorum() {
        for (int seed = 0; seed < 500; seed++) {
            List<Long> sids = new ArrayList<>(List.of(1L, 2L, 3L, 4L, 5L));
            Collections.shuffle(sids, new Random(seed));
            long outsider = sids.get(0);
            long cutOff = sids.get(1);
            List<Long> others = sids.subList(3, 5);
            Stage stage =
                    withData(new Stage(new Simulation(seed, 5, 0, ZabOptions.of(2_000, 10, 5), Trace.Told.THE_END)));
            stage.configure(List.of(outsider), sids.stream().limit(4).sorted().toList());
            network(stage).misresolve(cutOff, outsider, true);
            for (long other : others) {
                network(stage).misresolve(cutOff, other, true);
                network(stage).misresolve(other, cutOff, true);
            }
            Stream.concat(Stream.of(outsider, cutOff), others.stream()).forEach(stage::boot);
            stage.pass(20_000);
            network(stage).resolveAll();
            network(stage).misresolve(cutOff, outsider, true);
            stage.await(
                    "a leader with seed " + seed,
                    () -> sids.stream().map(stage::peer).anyMatch(peer -> peer.isUp() && peer.leads()));
        }
    }

    /** The old list could decide without servers 2 and 3, but not without server 1, which supports the same candidate. */
    @Test
    void fiveServersShrinkToThreeWhileOneHasTheOldList() {
        Stage stage = withData(5);
        stage.configure(List.of(2L, 3L, 4L, 5L), THREE); // Servers 4 and 5 never run with the old list again.
        stage.boot(1, 2, 3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    /** Servers 1, 4 and 5 are a quorum of the old list and follow a leader that the new list does not name. */
    @Test
    void serversWithANewListElectNoLeaderWhileAnUnlistedServerLeads() {
        Stage stage = withData(5);
        stage.boot(1, 4, 5);
        SimPeer leader = stage.leaderOf(1, 4, 5);
        stage.configure(List.of(2L, 3L), THREE);
        stage.boot(2, 3);
        stage.pass(10_000);
        assertThat(leader.leads()).isTrue();
        assertThat(stage.peer(2).serves() || stage.peer(3).serves()).isFalse();
    }

    /** Server 3 votes for server 4, which the short list does not name. The vote shows a write that servers 1 and 2 lack. */
    @Test
    void aShorterListDoesNotIgnoreAVoteWithNewerData() {
        Stage stage = withData(5);
        stage.boot(3, 4, 5);
        stage.done(stage.session(stage.leaderOf(3, 4, 5)).create("/b"));
        stage.configure(List.of(1L, 2L), THREE);
        stage.boot(1, 2);
        stage.pass(2_000);
        stage.peer(5).kill("test");
        stage.pass(20_000);

        stage.peer(3).kill("test");
        stage.peer(4).kill("test");
        stage.configure(List.of(3L, 4L, 5L), THREE);
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/b")).isTrue();
    }

    /** Each side has a quorum, and a best candidate that the other list does not name. The order of the first votes matters, so it varies. */
    @Test
    void twoListsThatDifferInOneServerDoNotBothElectALeader() {
        for (long seed = 0; seed < 16; seed++) {
            Stage stage =
                    withData(new Stage(new Simulation(seed, 5, 0, ZabOptions.of(200, 10, 5), Trace.Told.THE_END)));
            stage.configure(List.of(1L, 3L, 5L), List.of(1L, 2L, 5L));
            stage.configure(List.of(2L, 4L), List.of(1L, 2L, 4L));
            stage.boot(1, 2, 4, 5);
            stage.pass(20_000);
            assertThat(stage.peer(4).leads() && stage.peer(5).leads()).isFalse();
        }
    }

    /** A server with a conflicting list prevents an election only while it runs. */
    @Test
    void aStoppedServerWithAConflictingListIsForgotten() {
        Ensemble heavy = Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 20L)));
        Stage stage = withData(Stage.of(heavy, 0, Variant.USUAL));
        stage.configure(List.of(2L, 3L), THREE);
        stage.boot(1);
        stage.leaderOf(1);
        stage.boot(2, 3);
        stage.pass(10_000);
        assertThat(stage.peer(2).serves() || stage.peer(3).serves()).isFalse();
        stage.peer(1).vanish();
        stage.await(
                "an election", () -> stage.peer(2).listens() || stage.peer(3).listens());
    }

    /** Servers 1 and 2 are a quorum of their own list, though not of the list of server 3. A rollout waits for server 3 to serve. */
    @Test
    void aServerWithALongerListFollowsTheLeaderOfTheShorterList() {
        Stage stage = withData(4);
        stage.configure(List.of(1L, 2L), THREE);
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        stage.boot(3);
        stage.leaderOf(1, 2, 3);
    }

    private static Stage withData(int voters) {
        return withData(new Stage(voters));
    }

    /** Gives all servers the same history, and stops them. */
    private static Stage withData(Stage stage) {
        long[] all =
                LongStream.rangeClosed(1, stage.simulation().peers().size()).toArray();
        stage.boot(all);
        stage.done(stage.session(stage.leaderOf(all)).create("/a"));
        stage.pass(200);
        stage.simulation().peers().values().forEach(peer -> peer.kill("test"));
        return stage;
    }

    private static SimNetwork network(Stage stage) {
        return stage.simulation().world().network();
    }
}
