package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ZOO_LOG_FORMAT=json}. Standard output and standard error are read together, as a container runtime or the journal does. */
@Tag("long")
class JsonLogTest extends WithOneServer {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** Makes Logback report its status, and a warning about the unused appender. */
    private static final String LOGBACK = """
            <configuration debug="true">
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%p %m%n</pattern></encoder>
              </appender>
              <appender name="file" class="ch.qos.logback.core.FileAppender">
                <file>${zookeeper.log.dir}/audit.log</file>
                <encoder><pattern>%m%n</pattern></encoder>
              </appender>
              <appender name="async" class="ch.qos.logback.classic.AsyncAppender"><appender-ref ref="file"/></appender>
              <appender name="unused" class="ch.qos.logback.core.ConsoleAppender"/>
              <logger name="org.apache.zookeeper.audit"><appender-ref ref="async"/></logger>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>
            """;

    private static List<JsonNode> parse(String log) throws IOException {
        List<JsonNode> events = new ArrayList<>();
        for (String line : log.lines().toList()) {
            JsonNode event = JSON.readTree(line);
            assertThat(event.path("timestamp").isIntegralNumber() && event.has("level"))
                    .as(line)
                    .isTrue();
            events.add(event);
        }
        return events;
    }

    private static List<String> messages(String log) throws IOException {
        return parse(log).stream()
                .map(event -> event.get("formattedMessage").asText())
                .toList();
    }

    @Test
    void everyLineIsJsonWithAnOperatorsLogbackXml() throws Exception {
        Path conf = server.file().getParent();
        Files.writeString(conf.resolve("logback.xml"), LOGBACK);
        Files.writeString(conf.resolve("zookeeper-env.sh"), "ZOO_LOG_FORMAT=json\r\n");
        Files.writeString(
                server.file(),
                Files.readString(server.file()) + "admin.enableServer=false\naudit.enable=true\nodd\"key=1\n");
        Path output = folder.resolve("output");
        Path audit = paddock.home().resolve("logs/audit.log");
        String path = "/\"},{\\n\\ é{}%n";
        Process process = paddock.process(
                        Map.of("ZOOCFGDIR", conf.toString()), paddock.script("zkServer.sh"), "start-foreground")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (RawClient client = Eventually.eventually(Duration.ofSeconds(60), () -> RawClient.session(server.port()))) {
            client.call(Op.AUTH, Requests.auth("digest", "a\n\u0001\"b:c".getBytes(StandardCharsets.UTF_8)));
            client.ok(Op.CREATE, Requests.create(path, new byte[0], 0));
            Eventually.eventually(
                    Duration.ofSeconds(30),
                    () -> assertThat(Files.readString(audit)).contains("operation=create"));
        } finally {
            process.destroy();
            process.waitFor();
        }
        assertThat(messages(Files.readString(audit))).anyMatch(line -> line.contains("\tznode=" + path + "\t"));
        assertThat(messages(Files.readString(output)))
                .contains("Using config: " + server.file(), "Stopped")
                .anyMatch(line -> line.contains("[unused] not referenced"))
                .anyMatch(line -> line.contains("odd\"key"))
                .anyMatch(line -> line.contains("\tznode=" + path + "\t"));
    }

    @Test
    void startErrorsAndStackTracesAreJson() throws IOException {
        Path logback = Files.writeString(
                folder.resolve("broken.xml"), LOGBACK.replace("classic.AsyncAppender", "classic.NoSuchAppender"));
        Files.writeString(server.file(), "clientPort=two\n");
        Outcome invalid = paddock.zkServer(
                Map.of("ZOO_LOG_FORMAT", "JSON", "JVMFLAGS", "-Dlogback.configurationFile=" + logback),
                "start-foreground",
                server.file().toString());
        assertThat(invalid.exitCode()).isEqualTo(2);
        assertThat(messages(invalid.out() + invalid.err())).contains("Invalid config, exiting abnormally");
        assertThat(parse(invalid.err()))
                .anyMatch(event -> !event.at("/throwable/stepArray").isEmpty());

        Outcome absent = paddock.zkServer(Map.of("ZOO_LOG_FORMAT", "json"), "start-foreground", "/no\\ \"such\"\nfile");
        assertThat(absent.exitCode()).isEqualTo(1);
        assertThat(messages(absent.out() + absent.err()))
                .anyMatch(line -> line.contains("/no\\ \"such\" file does not exist"));
    }

    @Test
    void anotherValueStopsTheStart() throws IOException {
        Outcome outcome = paddock.zkServer(
                Map.of("ZOO_LOG_FORMAT", "yaml"), "start", server.file().toString());
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("ZOO_LOG_FORMAT is \"yaml\"; expected text or json", "exit code 2");
    }
}
