package io.paddock.tests.client.examples.migration;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The old and the new version of the migration guide's application run side by side. */
@PaddockTest
@Timeout(60)
class BillingPortTest {

    @Test
    void bothVersionsShareTheLockTheLeadershipTheSettingsAndTheRegistry(TestServer server) throws Exception {
        BlockingQueue<String> leaders = new LinkedBlockingQueue<>();
        BlockingQueue<Boolean> endOfTask = new LinkedBlockingQueue<>();
        try (Client observer = Client.open(server.connectString());
                CuratorBilling old = new CuratorBilling(
                        server.connectString(), "old", () -> leaders.add("old") && endOfTask.take())) {
            assertThat(leaders.take()).isEqualTo("old");
            try (PaddockBilling ported =
                    new PaddockBilling(server.connectString(), "new", () -> leaders.add("new") && endOfTask.take())) {
                eventually(
                        Duration.ofSeconds(30),
                        () -> assertThat(LeaderSelector.candidatesOf(observer, "/invoicer")
                                        .get())
                                .containsExactly("old", "new"));
                assertThat(leaders).isEmpty();
                endOfTask.add(true);
                assertThat(leaders.take()).isEqualTo("new");

                Lock ledger = new Lock(observer, "/locks/ledger");
                assertThat(old.withLedger(() -> ledger.tryAcquire(Duration.ZERO)))
                        .isEmpty();
                assertThat(ported.withLedger(() -> ledger.tryAcquire(Duration.ZERO)))
                        .isEmpty();

                observer.blocking()
                        .create(NewNode.persistent("/settings/rate").data("19").withParents());
                eventually(
                        Duration.ofSeconds(30),
                        () -> assertThat(old.setting("rate")).contains("19"));
                eventually(
                        Duration.ofSeconds(30),
                        () -> assertThat(ported.setting("rate")).contains("19"));

                eventually(
                        Duration.ofSeconds(30), () -> assertThat(old.nextPeer()).contains("new"));
                eventually(
                        Duration.ofSeconds(30),
                        () -> assertThat(ported.nextPeer()).contains("old"));
            }
            assertThat(leaders.take()).isEqualTo("old");
            assertThat(observer.blocking().getChildren("/services/billing").names())
                    .containsExactly("old");
        }
    }
}
