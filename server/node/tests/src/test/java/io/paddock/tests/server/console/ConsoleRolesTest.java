package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The roles that the console of a follower shows. The server lines name no client ports. */
@Tag("long")
class ConsoleRolesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final List<Integer> adminPorts = FreePorts.some(3);
    private final List<EmbeddedServer> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(EmbeddedServer::close);
    }

    @Test
    void serversOnOneHostAreNotMistakenForEachOther() throws IOException {
        start(
                List.of("127.0.0.1", "127.0.0.1", "127.0.0.1"),
                (server, host) -> server.set("clientPortAddress", host).clientPort(FreePorts.one()));

        int follower = follower();
        long firstMs = Long.parseLong(fields(follower, "time").get(0));
        // The other servers are queried in the background, so only a later response has their status.
        Eventually.eventually(
                LIMIT,
                () -> assertThat(Long.parseLong(fields(follower, "time").get(0)))
                        .isGreaterThan(firstMs));
        assertThat(fields(follower, "role")).containsExactlyInAnyOrder("leader", "follower", "null");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each server")
    void aFollowerWithOnlyATlsPortIsQueriedOverTls() throws Exception {
        TestAuthority authority = TestAuthority.in(directory.resolve("tls"));
        Path keys = authority.keyStore("server.p12", TestAuthority.localhost("CN=server"));
        Path trusted = authority.trustStore("trusted.p12");
        String port = Integer.toString(FreePorts.one());
        start(
                List.of("127.0.0.1", "127.0.0.2", "127.0.0.3"),
                (server, host) -> server.set("secureClientPort", port)
                        .set("secureClientPortAddress", host)
                        .set("ssl.keyStore.location", keys.toString())
                        .set("ssl.keyStore.password", TestAuthority.PASSWORD)
                        .set("ssl.trustStore.location", trusted.toString())
                        .set("ssl.trustStore.password", TestAuthority.PASSWORD));

        int follower = follower();
        Eventually.eventually(
                LIMIT,
                () -> assertThat(fields(follower, "role")).containsExactlyInAnyOrder("leader", "follower", "follower"));
    }

    private void start(List<String> hosts, BiConsumer<Configuration, String> clientPorts) throws IOException {
        List<Integer> ports = FreePorts.some(6);
        for (int i = 0; i < 3; i++) {
            Path data = Files.createDirectory(directory.resolve("server" + i));
            Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
            Configuration server = new Configuration()
                    .withoutSystemProperties()
                    .dataDir(data)
                    .set("tickTime", "2000")
                    .set("initLimit", "10")
                    .set("syncLimit", "5")
                    .set("admin.enableServer", "true")
                    .set("admin.serverPort", adminPorts.get(i).toString());
            for (int j = 0; j < 3; j++) {
                server.set("server." + (j + 1), hosts.get(j) + ":" + ports.get(j) + ":" + ports.get(j + 3));
            }
            clientPorts.accept(server, hosts.get(i));
            servers.add(EmbeddedServer.start(server));
        }
    }

    /** Returns the admin port of a follower. */
    private int follower() {
        return Eventually.eventually(LIMIT, () -> {
            assertThat(servers).allMatch(EmbeddedServer::isServing);
            int port = adminPorts.get(fields(adminPorts.get(0), "mode").contains("leader") ? 1 : 0);
            assertThat(fields(port, "mode")).containsExactly("follower");
            return port;
        });
    }

    private static List<String> fields(int port, String name) throws IOException {
        String response = ConsoleServer.http(port, "GET /console/api/server", "Host: localhost¶X-Paddock-Console: a");
        return new ObjectMapper()
                .readTree(response.substring(response.indexOf('{')))
                .findValuesAsText(name);
    }
}
