package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.cluster.Scribe;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Paddock and ZooKeeper observers with observer masters of either product, and an observer without a transaction log.
 */
@Tag("long")
class ObserversTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Installation PADDOCK = Installation.paddock();
    private static final Installation APACHE = Installation.apache();

    @TempDir
    Path directory;

    private static void start(TestEnsemble ensemble, long... sids) throws IOException {
        for (long sid : sids) {
            ensemble.server(sid).begin();
        }
        ensemble.awaitServing(LIMIT);
    }

    private static void awaitMetric(TestEnsemble ensemble, long sid, String name, long value) {
        Eventually.eventually(
                LIMIT,
                () -> assertThat(ensemble.server(sid).ask("mntr").lines()).contains(name + "\t" + value));
    }

    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each server")
    @ParameterizedTest(name = "{0} leads")
    @CsvSource("paddock")
    void observersServeThroughAFollowerAndMoveToAnotherWhenItDies(String leader) throws Exception {
        List<Installation> servers =
                List.of(PADDOCK, APACHE, leader.equals("apache") ? APACHE : PADDOCK, PADDOCK, APACHE);
        String port = Integer.toString(FreePorts.one());
        try (TestEnsemble ensemble = TestEnsemble.in(
                Network.LOOPBACK_APART,
                directory,
                servers,
                2,
                setup -> setup.config("observerMasterPort", port)
                        .config("tickTime", "10000") // Observers wait two of them for a follower.
                        .property("paddock.newEnsembleWaitMs", "0"))) {
            start(ensemble, 1, 3);
            assertThat(ensemble.leader()).isEqualTo(3);
            start(ensemble, 4, 5);
            awaitMetric(ensemble, 1, "zk_synced_observers", 2);
            awaitMetric(ensemble, 3, "zk_synced_observers", 0);
            awaitMetric(ensemble, 4, "zk_observer_master_id", 1);

            List<String> written = new ArrayList<>();
            try (Scribe ours = new Scribe(ensemble.server(4).connectString(), "/a");
                    Scribe theirs = new Scribe(ensemble.server(5).connectString(), "/b")) {
                start(ensemble, 2);
                ours.awaitMore(20, LIMIT);
                theirs.awaitMore(20, LIMIT);
                ensemble.server(1).kill();
                awaitMetric(ensemble, 2, "zk_synced_observers", 2);
                ours.awaitMore(20, LIMIT);
                theirs.awaitMore(20, LIMIT);
                written.addAll(ours.finish());
                written.addAll(theirs.finish());
                assertHas(ensemble, 4, written);
                assertHas(ensemble, 5, written);
            }
        }
    }

    @Test
    @Tag("extended")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each server")
    void observersMoveUnderAZooKeeperLeader() throws Exception {
        observersServeThroughAFollowerAndMoveToAnotherWhenItDies("apache");
    }

    private static void assertHas(TestEnsemble ensemble, long sid, List<String> paths) throws InterruptedException {
        try (Client client = Client.open(ensemble.server(sid).connectString())) {
            client.blocking().sync("/");
            for (String path : paths) {
                assertThat(client.blocking().exists(path)).as(path).isPresent();
            }
        }
    }

    @Test
    void anObserverWithoutALogHasEverythingOnDiskOnceItVotes() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(PADDOCK, PADDOCK, PADDOCK),
                1,
                setup -> setup.config("syncEnabled", "false").reconfigurable().keepConfiguration())) {
            ensemble.start(LIMIT);
            try (Client client = Client.open(ensemble.server(3).connectString())) {
                client.blocking().create(NewNode.persistent("/before"));
                assertThat(ensemble.dataOf(3)).isDirectoryNotContaining("glob:**/log.*");
                client.blocking()
                        .reconfig(
                                Reconfiguration.incremental(List.of(ensemble.memberLine(3, "participant")), List.of()));
                ensemble.awaitMode(3, "follower", LIMIT);
            }
            ensemble.server(1).kill();
            Eventually.eventually(
                    LIMIT, () -> assertHas(ensemble, 3, List.of("/before"))); // Its session is what server 1 lacks.
            ensemble.server(2).kill();
            ensemble.server(3).kill();

            start(ensemble, 1, 3);
            assertThat(ensemble.leader()).isEqualTo(3);
            assertHas(ensemble, 3, List.of("/before"));
        }
    }
}
