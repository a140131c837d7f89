package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.SuperUser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the console's verdict with that of the real command. */
@Tag("long")
class ConsoleVerdictTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ADMIN = "Host: localhost¶Content-Length: 0¶Authorization: " + SuperUser.AUTH;

    @Test
    void theConsoleAndTheCommandAgreeFromHealthToOutage(@TempDir Path directory) throws Exception {
        try (ConsoleEnsemble ensemble =
                new ConsoleEnsemble(directory, 0, (server, id) -> server.set(SuperUser.KEY, SuperUser.DIGEST))) {
            agree(ensemble, "3 of 3 voters are in sync. 1 more voter may fail.");

            ConsoleServer.http(ensemble.adminPort(1), "POST /commands/drain", ADMIN);
            ensemble.stop(2);
            JsonNode degraded = agree(ensemble, "2 of 3 voters are in sync. No further voter may fail.");
            assertThat(degraded.get("state").asText()).isEqualTo("degraded");
            assertThat(degraded.get("problems").toString())
                    .contains("Server 2 is down.", "paddock undrain --server 127.0.0.1:" + ensemble.clientPort(1));

            ensemble.stop(3);
            JsonNode critical = agree(ensemble, "There is no quorum. 1 of 3 voters is running.");
            assertThat(critical.get("state").asText()).isEqualTo("critical");
        }
    }

    /** Returns the verdict of server 1. The texts are compared without figures such as a waiting time, which change between two queries. */
    private static JsonNode agree(ConsoleEnsemble ensemble, String summary) {
        return Eventually.eventually(LIMIT, () -> {
            JsonNode console = verdict(ensemble.adminPort(1));
            assertThat(console.get("summary").asText()).startsWith(summary);
            JsonNode command = status(ensemble.clientPort(1));
            for (String field : List.of("state", "summary", "problems")) {
                assertThat(withoutAmounts(console.get(field))).isEqualTo(withoutAmounts(command.get(field)));
            }
            return console;
        });
    }

    private static String withoutAmounts(JsonNode field) {
        return field.toString().replaceAll("[\\d.]+ (m?s|[KMGT]B)\\b", "");
    }

    /** A page without a session gets it too, as it must during an outage. */
    private static JsonNode verdict(int port) throws IOException {
        String response =
                ConsoleServer.http(port, "GET /console/api/verdict", "Host: localhost¶X-Paddock-Console: none");
        return JSON.readTree(response.substring(response.indexOf('{')));
    }

    private static JsonNode status(int port) throws IOException {
        List<String> options =
                List.of("-XX:TieredStopAtLevel=1", "-cp", Installation.paddock().classPathArgument());
        return JSON.readTree(Program.java(
                        options,
                        "io.paddock.server.command.PaddockMain",
                        "status",
                        "--json",
                        "--server",
                        "127.0.0.1:" + port)
                .run()
                .out());
    }
}
