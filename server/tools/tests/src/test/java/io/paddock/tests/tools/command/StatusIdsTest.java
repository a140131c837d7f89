package io.paddock.tests.tools.command;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session ID holds only the lowest byte of a server's ID, and a standalone server reports the ID 0. */
class StatusIdsTest {
    @TempDir
    Path folder;

    @Test
    void everyAddressShowsEachServerOnce() throws Exception {
        List<String> ids = List.of("0", "256", Long.toString(Long.MAX_VALUE - 255));
        List<Integer> ports = FreePorts.some(12);
        List<EmbeddedServer> servers = new ArrayList<>();
        try {
            for (String id : ids) {
                Path data = Files.createDirectory(folder.resolve(id));
                Files.writeString(data.resolve("myid"), id);
                Configuration values = new Configuration()
                        .dataDir(data)
                        .set("initLimit", "10")
                        .set("syncLimit", "5")
                        .set("admin.enableServer", "true")
                        .set("admin.serverPort", ports.get(9 + servers.size()).toString());
                for (int i = 0; i < 3; i++) {
                    values.set(
                            "server." + ids.get(i),
                            "127.0.0.1:" + ports.get(3 + i) + ":" + ports.get(6 + i) + ";127.0.0.1:" + ports.get(i));
                }
                servers.add(EmbeddedServer.start(values));
            }
            for (int i = 0; i < 3; i++) {
                for (String address : List.of("localhost:" + ports.get(i), "http://127.0.0.1:" + ports.get(9 + i))) {
                    eventually(Duration.ofSeconds(60), () -> {
                        ByteArrayOutputStream out = new ByteArrayOutputStream();
                        PaddockMain.run(new Terminal(out, out, Map.of()), "status", "--json", "--server", address);
                        JsonNode status = new ObjectMapper().readTree(out.toByteArray());
                        assertThat(status.findValuesAsText("id")).isEqualTo(ids);
                        assertThat(status.get("summary").asText()).startsWith("3 of 3 voters are in sync.");
                        return assertThat(status.findValues("tree_bytes"))
                                .hasSize(3)
                                .allMatch(JsonNode::isIntegralNumber);
                    });
                }
            }
        } finally {
            servers.forEach(EmbeddedServer::kill);
        }
    }
}
