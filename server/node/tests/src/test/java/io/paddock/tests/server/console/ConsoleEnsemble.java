package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.EmbeddedMembers;
import io.paddock.testsupport.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Servers in this process, each with its console. Their ids begin at 1. Owned by the test that closes it. */
final class ConsoleEnsemble implements AutoCloseable {

    private final EmbeddedMembers members;
    private final List<EmbeddedServer> servers = new ArrayList<>();

    /**
     * @param observers members after the three voters. They are not started, so a test can put something else on their client ports.
     * @param settings changes the configuration of the server with that id
     */
    ConsoleEnsemble(Path directory, int observers, ObjIntConsumer<Configuration> settings) throws IOException {
        members = new EmbeddedMembers(directory, 1, 2, 3)
                .set("tickTime", "2000")
                .set("initLimit", "20")
                .set("syncLimit", "20")
                .set("admin.enableServer", "true");
        for (int id = 4; id <= 3 + observers; id++) {
            members.add(id, "observer");
        }
        for (int id = 1; id <= 3; id++) {
            Configuration server = Configuration.of(members.prepare(id)).withoutSystemProperties();
            settings.accept(server, id);
            servers.add(EmbeddedServer.start(server));
        }
        Eventually.eventually(Duration.ofSeconds(60), () -> {
            assertThat(servers).allMatch(EmbeddedServer::isServing);
            for (int id = 1; id <= 3; id++) {
                new Socket(InetAddress.getLoopbackAddress(), adminPort(id)).close();
            }
        });
    }

    int clientPort(int id) {
        return members.clientPort(id);
    }

    int adminPort(int id) {
        return members.adminPort(id);
    }

    String url(int id) {
        return "http://127.0.0.1:" + adminPort(id) + "/console/";
    }

    void stop(int id) {
        servers.get(id - 1).close();
    }

    @Override
    public void close() {
        servers.forEach(EmbeddedServer::close);
    }
}
