package io.paddock.tests.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the AdminServer commands about the ensemble between a Paddock server and a ZooKeeper server in the same
 * ensemble.
 */
@Tag("long")
class AdminServerOfMembersTest {

    private static final List<Installation> MEMBERS =
            List.of(Installation.apache(), Installation.underTest(), Installation.apache());

    @TempDir
    private Path directory;

    @Test
    void theLeaderDescribesAnObserverWithZooKeepersKeys() throws IOException {
        assertThat(observerShape(Installation.underTest(), "ours"))
                .isEqualTo(observerShape(Installation.apache(), "apache"));
    }

    private String observerShape(Installation leader, String name) throws IOException {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory.resolve(name),
                List.of(leader, Installation.underTest()),
                1,
                setup -> withAdminServer(setup).config("standaloneEnabled", "false"))) {
            ensemble.start(Duration.ofSeconds(60));
            String url = AdminHttp.urlOf(ensemble.server(1));
            try (RawClient client = RawClient.session(ensemble.server(2).port())) {
                long zxid =
                        client.call(Op.CREATE, Requests.create("/a", null, 0)).zxid();
                JsonNode observers = AdminHttp.fields(url, "observers");
                JsonNode observer = observers.get("observers").get(0);
                assertThat(observer.get("sid").asInt()).isEqualTo(2);
                assertThat(observer.get("remote_socket_address").asText()).matches("/127.0.0.1:\\d+");
                assertThat(observer.get("requests").asInt())
                        .as("createSession and create")
                        .isEqualTo(2);
                assertThat(observer.get("last_zxid").asLong()).isEqualTo(zxid);
                AdminHttp.fields(url, "observer_connection_stat_reset");
                assertThat(AdminHttp.fields(url, "observers")
                                .at("/observers/0/requests")
                                .asInt(-1))
                        .isZero();
                return AdminHttp.shape(observers) + AdminHttp.shape(observer);
            }
        }
    }

    private static ServerSetup withAdminServer(ServerSetup setup) {
        return setup.adminServer(FreePorts.one()).superUser().config("admin.serverAddress", "127.0.0.1");
    }

    @Test
    void paddockAndZooKeeperDescribeTheirEnsembleAlike() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, MEMBERS, 0, AdminServerOfMembersTest::withAdminServer)) {
            ensemble.start(Duration.ofSeconds(60));
            String apaches = AdminHttp.urlOf(ensemble.server(1));
            String ours = AdminHttp.urlOf(ensemble.server(2));
            for (String command : List.of("configuration", "leader", "observers", "zabstate")) {
                assertThat(AdminHttp.shape(AdminHttp.fields(ours, command)))
                        .as(command)
                        .isEqualTo(AdminHttp.shape(AdminHttp.fields(apaches, command)));
            }
            for (String field : List.of("leader_id", "leader_ip")) {
                assertThat(AdminHttp.fields(ours, "leader").get(field))
                        .as(field)
                        .isEqualTo(AdminHttp.fields(apaches, "leader").get(field));
            }
            assertThat(Http.post(ours + "/restore", "Authorization", SuperUser.AUTH)
                            .statusCode())
                    .isEqualTo(409);
            assertThat(AdminHttp.fields(ours, "zabstate").get("myid").asInt()).isEqualTo(2);
            assertThat(AdminHttp.fields(ours, "voting_view").findValues("election_addresses"))
                    .isEqualTo(AdminHttp.fields(apaches, "voting_view").findValues("election_addresses"))
                    .hasSize(3);
        }
    }
}
