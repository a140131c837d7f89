package io.paddock.tests.tools.command;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.EmbeddedMembers;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session ID holds only the lowest byte of a server's ID, and a standalone server reports the ID 0. */
@Tag("long")
class StatusIdsTest {
    @TempDir
    Path folder;

    @Test
    void everyAddressShowsEachServerOnce() throws Exception {
        long[] ids = {0, 256, Long.MAX_VALUE - 255};
        EmbeddedMembers members = new EmbeddedMembers(folder, ids).set("admin.enableServer", "true");
        List<EmbeddedServer> servers = new ArrayList<>();
        try {
            for (long id : ids) {
                servers.add(EmbeddedServer.start(Configuration.of(members.prepare(id))));
            }
            for (long id : ids) {
                for (String address :
                        List.of("localhost:" + members.clientPort(id), "http://127.0.0.1:" + members.adminPort(id))) {
                    eventually(Duration.ofSeconds(60), () -> {
                        ByteArrayOutputStream out = new ByteArrayOutputStream();
                        PaddockMain.run(new Terminal(out, out, Map.of()), "status", "--json", "--server", address);
                        JsonNode status = new ObjectMapper().readTree(out.toByteArray());
                        assertThat(status.findValuesAsText("id"))
                                .map(Long::valueOf)
                                .containsExactly(ids[0], ids[1], ids[2]);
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
