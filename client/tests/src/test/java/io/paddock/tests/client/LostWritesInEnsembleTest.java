package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.FaultyProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lost writes whose results only some servers of an ensemble know. */
@Tag("long")
class LostWritesInEnsembleTest {

    private static final int CLIENTS = 10;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Each client picks its next server at random, so some ask the server that knows nothing before its snapshot. */
    @Test
    void aClientQueriesAnotherServerIfTheFirstHasOnlyASnapshot(@TempDir Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory)) {
            ensemble.startLedByTheThird(LIMIT);
            loseWritesAndReplaceADisk(ensemble, directory);
        }
    }

    private static void loseWritesAndReplaceADisk(TestEnsemble ensemble, Path directory) throws Exception {
        List<Client> clients = new ArrayList<>();
        try (FaultyProxy proxy = new FaultyProxy(ensemble.server(1).port())) {
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(Client.builder(proxy.connectString())
                        .sessionTimeout(Duration.ofSeconds(40))
                        .open());
                clients.get(i).blocking().sync("/");
            }
            int expected = proxy.requests() + CLIENTS;
            proxy.swallowPresent();
            List<CompletableFuture<?>> writes = new ArrayList<>();
            clients.forEach(
                    client -> writes.add(client.create(NewNode.persistent("/n").sequential())));
            Eventually.eventually(LIMIT, () -> assertThat(proxy.requests()).isGreaterThanOrEqualTo(expected));

            ensemble.server(2).kill();
            Files.move(ensemble.dataOf(2), directory.resolve("lost"));
            try (Client other = Client.open(ensemble.server(3).connectString())) {
                other.blocking().create(NewNode.persistent("/later"));
                ensemble.start(LIMIT);
                String remaining = ensemble.server(2).connectString() + ","
                        + ensemble.server(3).connectString();
                clients.forEach(client -> client.updateServers(remaining));
                proxy.cut();

                CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new))
                        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                assertThat(other.blocking().getChildren("/").names())
                        .filteredOn(name -> name.startsWith("n"))
                        .hasSize(CLIENTS);
            }
        } finally {
            clients.forEach(Client::close);
        }
    }
}
