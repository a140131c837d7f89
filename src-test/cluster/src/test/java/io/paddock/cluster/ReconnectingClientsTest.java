package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client loses its connection while a write is in flight. The client resumes its session and checks whether the write
 * took effect, as lock recipes do. A write that the client does not see then must never take effect.
 */
@Tag("long")
class ReconnectingClientsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RETURNS = 150;

    @TempDir
    Path directory;

    @Test
    void aWriteUnseenAfterAReconnectNeverAppliesOnAStandaloneServer() throws IOException {
        try (ServerProcess server =
                ServerSetup.of(Installation.paddock(), directory).start()) {
            comeBack(List.of(server), true);
        }
    }

    @Test
    void aWriteUnseenAfterAReconnectToAnyServerNeverApplies() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory)) {
            ensemble.start(LIMIT);
            comeBack(List.of(ensemble.server(1), ensemble.server(2), ensemble.server(3)), true);
        }
    }

    /** The last of servers without data is elected. */
    @Test
    @Tag("extended")
    void aWriteUnseenAfterAReconnectToTheSameFollowerNeverAppliesUnderAZooKeeperLeader() throws Exception {
        Installation paddock = Installation.paddock();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, List.of(paddock, paddock, Installation.apache()), 0, ServerSetup::beginsWithAQuorum)) {
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.leader()).isEqualTo(3);
            comeBack(List.of(ensemble.server(1), ensemble.server(2)), false);
        }
    }

    private static void comeBack(List<ServerProcess> servers, boolean wander) throws IOException {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        List<String> unseen = new ArrayList<>();
        ServerProcess at = servers.get(0);
        RawClient client = RawClient.session(at.port());
        RawClient.Session session = client.session();
        for (int i = 0; i < RETURNS; i++) {
            int burst = 1 + random.nextInt(8);
            for (int j = 0; j < burst; j++) {
                client.send(Op.CREATE, Requests.create("/" + i + "-" + j, new byte[50], 0));
            }
            RawClient former = client;
            boolean stays = random.nextBoolean(); // The client only believes that its connection is broken.
            if (!stays) {
                former.close();
            }
            at = wander ? servers.get(random.nextInt(servers.size())) : at;
            client = RawClient.resume(at.port(), session, 0);
            assertThat(client.session().id())
                    .as("seed %d, reconnect %d", seed, i)
                    .isEqualTo(session.id());
            String last = "/" + i + "-" + (burst - 1);
            if (!exists(client, last)) {
                unseen.add(last);
            }
            former.close();
        }
        client.call(Op.SYNC, Requests.path("/"));
        for (String path : unseen) {
            assertThat(exists(client, path))
                    .as("%s did not exist when its client reconnected; seed %d", path, seed)
                    .isFalse();
        }
        client.close();
    }

    private static boolean exists(RawClient client, String path) throws IOException {
        return client.call(Op.EXISTS, Requests.read(path, false)).err() == 0;
    }
}
