package io.paddock.tests.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RetryPolicy;
import io.paddock.client.recipes.TreeCache;
import io.paddock.tests.client.ClientSuite;
import io.paddock.tests.client.ServerKind;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.network.InFlightMeter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Paddock limits the response to a multiRead to 1/16 of its heap, here 8 MB. */
@Timeout(60)
@Tag("long")
class TreeCacheLargeZnodesTest {

    private static final int ZNODES = 24;

    @Test
    void changesAndTheFirstLoadMayExceedTheServersLimit(@TempDir Path directory) throws Exception {
        try (ServerProcess server =
                        ServerKind.PADDOCK.setup(directory).jvm("-Xmx128m").start();
                InFlightMeter meter = new InFlightMeter(server.port());
                Client plain = Client.open(meter.connectString());
                Client retrying = Client.builder(server.connectString())
                        .retry(RetryPolicy.within(Duration.ofHours(1)))
                        .open();
                TreeCache early = TreeCache.follow(plain, "/large").ready().get()) {
            // The blocked callback lets the changes pile up, so that the cache reads them in one batch.
            CompletableFuture<Void> filled = new CompletableFuture<>();
            plain.blocking().exists("/large", event -> filled.join());
            try {
                for (int i = 0; i < ZNODES; i++) {
                    retrying.blocking()
                            .create(NewNode.persistent("/large/" + i)
                                    .data(new byte[500_000])
                                    .withParents());
                }
            } finally {
                filled.complete(null);
            }
            Eventually.eventually(ClientSuite.SOON, () -> {
                assertThat(early.snapshot().children("/large")).hasSize(ZNODES);
            });
            assertThat(meter.takePeakBytes()).isLessThanOrEqualTo(1 << 20);
            try (TreeCache late = TreeCache.follow(retrying, "/large").ready().get()) {
                assertThat(late.snapshot().children("/large")).hasSize(ZNODES);
            }
        }
    }
}
