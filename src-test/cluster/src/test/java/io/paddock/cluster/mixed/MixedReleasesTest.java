package io.paddock.cluster.mixed;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.cluster.Contents;
import io.paddock.cluster.Scribe;
import io.paddock.common.ErrorCode;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This build and the previous release form one ensemble under load. {@code src-test/cluster/mixed-releases} runs this test. */
@EnabledIfSystemProperty(
        named = "paddock.release",
        matches = ".+",
        disabledReason = "run src-test/cluster/mixed-releases")
class MixedReleasesTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** More than the commit log of a test server holds, which is 32 MB. */
    private static final int MEGABYTES_FOR_A_SNAP = 40;

    private static final int PROGRESS = 4 * Scribe.BATCH;
    private static final String LARGE = "/large";

    @TempDir
    Path directory;

    /** Server 3 is of one version and leads first. After it is killed, the other version leads and server 3 follows. */
    @ParameterizedTest(name = "this build leads first: {0}")
    @ValueSource(booleans = {true, false})
    void noWriteIsLostAcrossCatchUpsAndALeaderKill(boolean thisBuildLeadsFirst) throws Exception {
        Installation third = thisBuildLeadsFirst ? Installation.paddock() : Installation.release();
        Installation others = thisBuildLeadsFirst ? Installation.release() : Installation.paddock();
        // The size of the commit log alone decides between DIFF and SNAP: its count is no limit, and the leader never
        // reads its log files.
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(others, others, third),
                0,
                setup -> setup.property("zookeeper.commitLogCount", "1000000")
                        .property("zookeeper.snapshotSizeFactor", "-1"))) {
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.leader()).isEqualTo(3);
            try (Scribe one = load(ensemble, 1);
                    Scribe two = load(ensemble, 2);
                    Scribe three = load(ensemble, 3)) {
                List<Scribe> loads = List.of(one, two, three);
                catchUpByDiffAndBySnap(ensemble, 1, loads);

                ensemble.server(3).kill();
                eventually(LIMIT, () -> assertThat(ensemble.leader()).isIn(1L, 2L));
                one.awaitMore(PROGRESS, LIMIT);
                two.awaitMore(PROGRESS, LIMIT);
                ensemble.start(LIMIT);
                catchUpByDiffAndBySnap(ensemble, 3, loads);

                expectAcknowledgedWrites(ensemble, loads);
            }
        }
    }

    /** Follows the manual: one server at a time on its own data, and the leader last. */
    @Test
    void aRollingUpgradeAndADowngradeUnderLoadKeepAllWritesAndSessions() throws Exception {
        Installation release = Installation.release();
        try (TestEnsemble ensemble = TestEnsemble.of(directory, release, release, release)) {
            ensemble.start(LIMIT);
            try (Scribe one = load(ensemble, 1);
                    Scribe two = load(ensemble, 2);
                    Scribe three = load(ensemble, 3);
                    Client owner = Client.builder(ensemble.connectString())
                            .sessionTimeout(Duration.ofSeconds(40))
                            .open()) {
                owner.blocking().create(NewNode.ephemeral("/owned"));
                long session = owner.session().orElseThrow().id();
                List<Scribe> loads = List.of(one, two, three);
                awaitProgress(loads);
                replaceEachServer(ensemble, Installation.paddock(), loads);
                replaceEachServer(ensemble, release, loads);
                expectAcknowledgedWrites(ensemble, loads);

                // The loads stay on their servers. This session is idle, and moves between the releases.
                eventually(LIMIT, () -> owner.blocking().sync("/"));
                assertThat(owner.session().orElseThrow().id()).isEqualTo(session);
                assertThat(owner.blocking().getData("/owned").stat().ephemeralOwner())
                        .isEqualTo(session);
            }
        }
    }

    @Test
    void aLiveSessionSurvivesALeaderOfTheReleaseInBetween() throws Exception {
        MixedSessionsTest.expectOnlyDeadSessionsToExpire(Installation.release(), directory);
    }

    @Test
    void followersOfTheReleasePassOnARefusalForSpaceAndStayInSync() throws Exception {
        Installation release = Installation.release();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(release, release, Installation.paddock()),
                0,
                setup -> setup.config("maxTreeBytes", "150000"))) {
            ensemble.startLedByTheThird(LIMIT);
            long before = synchronizations(ensemble);
            try (Client client = Client.open(ensemble.server(1).connectString())) {
                client.create(NewNode.persistent("/first").data(new byte[100_000]))
                        .join();
                NewNode second = NewNode.persistent("/second").data(new byte[100_000]);
                assertThatThrownBy(() -> client.blocking().create(second))
                        .isInstanceOfSatisfying(
                                RefusedException.class,
                                e -> assertThat(e.code()).isEqualTo(ErrorCode.QUOTA_EXCEEDED.code()));
                client.delete("/first", 0).join();
                client.create(second).join();
            }
            Contents.expectEqual(ensemble, List.of("/second"));
            assertThat(synchronizations(ensemble)).isEqualTo(before);
        }
    }

    private static void replaceEachServer(TestEnsemble ensemble, Installation next, List<Scribe> loads)
            throws Exception {
        long leader = ensemble.leader();
        List<Long> leaderLast = ensemble.sids().stream()
                .sorted(Comparator.comparing(sid -> sid == leader))
                .toList();
        for (long sid : leaderLast) {
            ensemble.server(sid).stop();
            ensemble.replace(sid, next);
            ensemble.start(LIMIT);
            awaitProgress(loads);
        }
    }

    private static void expectAcknowledgedWrites(TestEnsemble ensemble, List<Scribe> loads) throws Exception {
        List<String> acknowledged = new ArrayList<>();
        for (Scribe load : loads) {
            acknowledged.addAll(load.finish());
        }
        Contents.expectEqual(ensemble, acknowledged);
    }

    private static long synchronizations(TestEnsemble ensemble) throws IOException {
        return count(ensemble, 3, "zk_diff_count") + count(ensemble, 3, "zk_snap_count");
    }

    private static Scribe load(TestEnsemble ensemble, long sid) throws InterruptedException {
        return Scribe.pipelined(ensemble.server(sid).connectString(), "/at" + sid + "-");
    }

    private static void catchUpByDiffAndBySnap(TestEnsemble ensemble, long follower, List<Scribe> loads)
            throws Exception {
        awaitProgress(loads);
        long leader = ensemble.leader();
        assertThat(ensemble.server(leader).installation())
                .isNotEqualTo(ensemble.server(follower).installation());
        for (String counter : List.of("zk_diff_count", "zk_snap_count")) {
            long before = count(ensemble, leader, counter);
            ensemble.server(follower).kill();
            loads.get((int) leader - 1).awaitMore(PROGRESS, LIMIT);
            if (counter.equals("zk_snap_count")) {
                overflowCommitLog(ensemble, leader);
            }
            ensemble.start(LIMIT);
            awaitProgress(loads);
            assertThat(count(ensemble, leader, counter))
                    .as("%s of server %d", counter, leader)
                    .isGreaterThan(before);
        }
    }

    private static void awaitProgress(List<Scribe> loads) throws Exception {
        for (Scribe load : loads) {
            load.awaitMore(PROGRESS, LIMIT);
        }
    }

    private static void overflowCommitLog(TestEnsemble ensemble, long leader) throws InterruptedException {
        try (Client client = Client.open(ensemble.server(leader).connectString())) {
            client.blocking().create(NewNode.persistent(LARGE));
            for (int version = 0; version < MEGABYTES_FOR_A_SNAP; version++) {
                client.setData(LARGE, new byte[1_000_000], version).join();
            }
            client.delete(LARGE, MEGABYTES_FOR_A_SNAP).join();
        }
    }

    private static long count(TestEnsemble ensemble, long sid, String counter) throws IOException {
        return FourLetterWord.metric(ensemble.server(sid).port(), counter);
    }
}
