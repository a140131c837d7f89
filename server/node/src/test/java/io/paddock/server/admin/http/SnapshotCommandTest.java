package io.paddock.server.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCommandTest {

    private static final String AN_HOUR = "3600000000"; // In microseconds.

    @TempDir
    private Path directory;

    private final ScriptedServer server = new ScriptedServer();
    private final Metrics metrics = new Metrics();

    @ParameterizedTest(name = "Authorization: {0}")
    @CsvSource(delimiter = '|', textBlock = """
                                | 401 | Auth info is missing for the command
            digest              | 401 | Not authenticated
            digest all:x more   | 401 | Not authenticated
            'digest  all:x'     | 401 | Not authenticated
            nonsense all:x      | 401 | Not authenticated
            digest some:x       | 403 | Not authorized
            ip 10.0.0.7         | 403 | Not authorized
            """)
    void aCallerWithoutAllPermissionsIsRefused(String authorization, int status, String error) {
        assertThat(refusal(command(), authorization)).isEqualTo(status + " " + error);
    }

    @Test
    void xForwardedForIsTrustedOnlyIfConfigured() {
        HttpHeaders headers = headers("ip anything").set("X-Forwarded-For", "10.0.0.7");
        assertThat(text(command().run("snap", headers, client(), Map.of(), Runnable::run)))
                .startsWith("403");
        server.snapshot = null;
        assertThat(text(command("IPAuthenticationProvider.usexforwardedfor", "true")
                        .run("snap", headers, client(), Map.of(), Runnable::run)))
                .startsWith("503");
    }

    @ParameterizedTest(name = "{0}: allowed {1}")
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.9, 10.0.0.7           | true
            10.0.0.7, 10.0.0.9           | false
            10.0.0.9¶10.0.0.8,10.0.0.7   | true
            10.0.0.7¶10.0.0.9            | false
            10.0.0.7,                    | false
            10.0.0.7, unknown            | false
            """)
    void onlyTheLastForwardedAddressCounts(String lines, boolean allowed) {
        HttpHeaders headers = headers("ip").add("X-Forwarded-For", List.of(lines.split("¶", -1)));
        server.snapshot = null;
        assertThat(text(command("IPAuthenticationProvider.usexforwardedfor", "true")
                        .run("snap", headers, client(), Map.of(), Runnable::run)))
                .startsWith(allowed ? "503" : "403");
    }

    @ParameterizedTest
    @CsvSource({
        "admin.snapshot.enabled, 503 The snapshot command is disabled (admin.snapshot.enabled=false)",
        "serializeLastProcessedZxid.enabled, 500 With serializeLastProcessedZxid.enabled=false a snapshot could not be restored"
    })
    void aDisabledCommandNamesTheKeyThatDisablesIt(String key, String refusal) {
        assertThat(refusal(command(key, "false"), "digest all:x")).isEqualTo(refusal);
    }

    @Test
    void oneSnapshotIsAllowedPerIntervalAndARefusedRequestDoesNotCount() {
        SnapshotCommand command = command("admin.rateLimiterIntervalInMS", AN_HOUR);
        assertThat(refusal(command, "digest some:x")).startsWith("403");
        assertThat(run(command, "digest all:x")).isNotDone();
        assertThat(refusal(command, "digest all:x")).startsWith("429");
        assertThat(metrics.counter(Metric.SNAPSHOT_RATE_LIMITED_COUNT)).isEqualTo(1);
    }

    @Test
    void theResponseWaitsForTheFileAndHasItsZxidAndSize() throws Exception {
        Path file = Files.writeString(directory.resolve("snapshot.12d"), "twelve bytes");
        CompletableFuture<AdminHttpResponse> answer = run(command(), "digest all:x");
        assertThat(answer).isNotDone();
        server.snapshot.complete(new DataAccess.WrittenSnapshot(file, 0x12d));
        assertThat(answer)
                .isCompletedWithValue(
                        new FileResponse(file.toFile(), Map.of("last_zxid", "0x12d", "snapshot_size", "12")));
    }

    @Test
    void aFailureIsReportedAndCounted() {
        server.snapshot.complete(null);
        assertThat(refusal(command(), "digest all:x")).startsWith("500 The snapshot could not be written");
        assertThat(metrics.counter(Metric.SNAPSHOT_ERROR_COUNT)).isEqualTo(1);
        server.snapshot = null;
        assertThat(refusal(command(), "digest all:x")).isEqualTo("503 Another snapshot is being written");
    }

    /** @param settings keys without their prefix, each with its value */
    private SnapshotCommand command(String... settings) {
        Properties properties = new Properties();
        for (int i = 0; i < settings.length; i += 2) {
            properties.setProperty("zookeeper." + settings[i], settings[i + 1]);
        }
        ConfigResult read = ServerConfigReader.embedded(directory, properties);
        ServerConfig config = ((ConfigResult.Accepted) read).config();
        return new SnapshotCommand(config, new Authorization(config, server, false), server, metrics.newCounters());
    }

    private static CompletableFuture<AdminHttpResponse> run(SnapshotCommand command, String authorization) {
        return command.run("snap", headers(authorization), client(), Map.of(), Runnable::run);
    }

    private static String refusal(SnapshotCommand command, String authorization) {
        return text(run(command, authorization));
    }

    /** The status and the error. */
    private static String text(CompletableFuture<AdminHttpResponse> answer) {
        TextResponse text = (TextResponse) answer.join();
        List<String> lines = text.body().lines().toList();
        String error = lines.get(2).strip().replaceAll("^\"error\" : \"|\"$", "");
        return text.status().code() + " " + error;
    }

    private static HttpHeaders headers(String authorization) {
        HttpHeaders headers = new DefaultHttpHeaders();
        return authorization == null ? headers : headers.set("Authorization", authorization);
    }

    private static Sender client() {
        return new Sender(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 7),
                InetAddress.getLoopbackAddress(),
                List.of());
    }
}
