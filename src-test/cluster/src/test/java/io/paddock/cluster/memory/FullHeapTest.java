package io.paddock.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tree that takes more than half of the heap. */
@Tag("long")
class FullHeapTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int ZNODES = 1_100;
    private static final int BYTES = 100_000;
    private static final int KEPT_FOR_LEARNERS = 500;

    @Test
    @Tag("extended")
    void aServerThatHasServedClientsLoadsItsLeadersSnapshot(@TempDir Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(
                directory,
                setup -> setup.jvm("-Xmx200m")
                        .config("maxTreeBytes", "-1")
                        .property("zookeeper.snapshotSizeFactor", "-1")
                        .property("zookeeper.commitLogCount", Integer.toString(KEPT_FOR_LEARNERS)))) {
            ensemble.startLedByTheThird(LIMIT);
            ServerProcess member = ensemble.server(1);
            try (Client client = Client.open(member.connectString())) {
                for (int i = 0; i < ZNODES; i++) {
                    client.blocking().create(NewNode.persistent("/" + i).data(new byte[BYTES]));
                }
            }

            member.hang();
            ensemble.server(3).kill();
            ensemble.server(3).start();
            ensemble.awaitServing(2, LIMIT);
            ensemble.awaitServing(3, LIMIT);
            try (Client client = Client.open(ensemble.server(2).connectString())) {
                for (int i = 0; i <= KEPT_FOR_LEARNERS; i++) {
                    client.blocking().create(NewNode.persistent("/missed-" + i).data("new"));
                }
            }
            member.goOn();

            member.awaitLog(LIMIT, "before loading the leader's snapshot");
            ensemble.awaitMode(1, "follower", LIMIT);
            try (Client client = Client.open(member.connectString())) {
                assertThat(client.blocking().getData("/missed-0").text()).isEqualTo("new");
                assertThat(client.blocking().getData("/0").text()).hasSize(BYTES);
            }
        }
    }
}
