package io.paddock.server.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.BudgetedMap;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.ReportTooLong;
import io.paddock.server.admin.Word;
import io.paddock.server.admin.key.AdminKey;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.metrics.Metrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The AdminServer commands that list every watch. Their responses can be large and slow. */
class ReportsTest {

    private static final int PATHS = 200_000;
    private static final Map<Long, List<String>> MANY = Map.of(7L, Collections.nCopies(PATHS, "/\u00e9"));
    private static final String MANY_AS_JSON = "{\n  \"session_id_to_watched_paths\" : {\n    \"7\" : [ "
            + String.join(", ", Collections.nCopies(PATHS, "\"/\u00e9\""))
            + " ]\n  },\n  \"command\" : \"watches\",\n  \"error\" : null\n}";
    private static final String LAST_RUOK = "GET /commands/ruok HTTP/1.1\r\nConnection: close\r\n\r\n";

    private final ScriptedServer server = new ScriptedServer();
    private FourLetterWords words;
    private AdminPort port;
    private InetSocketAddress address;

    @BeforeEach
    void open() {
        Properties properties = new Properties();
        properties.setProperty("zookeeper.admin.serverPort", "0");
        properties.setProperty("zookeeper.4lw.commands.whitelist", "*");
        ServerConfig config =
                ((ConfigResult.Accepted) ServerConfigReader.embedded(Path.of("/opt/zk/data"), properties)).config();
        Metrics metrics = new Metrics();
        words = new FourLetterWords(config, metrics, server);
        port = new AdminPort(
                config,
                new Commands(config, metrics, words, server),
                server,
                AdminKey.generate("test"),
                null,
                null,
                new BrowserGuard(config, List::of),
                List.of(),
                null,
                metrics);
        address = port.open().join();
        server.watches = CompletableFuture.completedFuture(MANY);
    }

    @AfterEach
    void close() throws InterruptedException {
        port.close();
    }

    @Test
    void aLongReportIsSentInChunks() throws Exception {
        URI watches =
                new URI("http", null, address.getHostString(), address.getPort(), "/commands/watches", null, null);
        HttpResponse<String> answer = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()
                .send(HttpRequest.newBuilder(watches).build(), HttpResponse.BodyHandlers.ofString());

        assertThat(answer.headers().firstValue("transfer-encoding")).hasValue("chunked");
        assertThat(answer.body()).isEqualTo(MANY_AS_JSON);
    }

    @Test
    void anHttp10ClientGetsAnUnchunkedReportAndIsDisconnected() throws IOException {
        String answer = answerOf(asking("GET /commands/watches HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"));

        assertThat(answer.split("\r\n\r\n", -1)[1]).isEqualTo(MANY_AS_JSON);
    }

    @Test
    void pipelinedRequestsGetTheirResponsesAfterTheReport() throws IOException {
        String answers =
                answerOf(asking("HEAD /commands/wchc HTTP/1.1\r\n\r\nGET /commands/wchc HTTP/1.1\r\n\r\n" + LAST_RUOK));

        String[] parts = answers.split("HTTP/1.1 200 OK\r\n", -1);
        assertThat(parts).hasSize(4);
        assertThat(parts[1]).endsWith("\r\n\r\n").doesNotContain("{", "\r\n0\r\n");
        assertThat(parts[2]).endsWith("null\n}\r\n0\r\n\r\n");
        assertThat(parts[3]).contains("\"ruok\"");
    }

    @Test
    void aHealthCheckDoesNotWaitForAReportAndAShortReportHasAContentLength() throws IOException {
        CompletableFuture<Map<Long, List<String>>> late = new CompletableFuture<>();
        server.watches = late;
        Socket report = asking("GET /commands/watches HTTP/1.1\r\nConnection: close\r\n\r\n");

        try {
            assertThat(answerOf(asking(LAST_RUOK))).startsWith("HTTP/1.1 200 ");
        } finally {
            late.complete(Map.of(7L, List.of("/a")));
        }
        assertThat(answerOf(report)).contains("content-length: ", "[ \"/a\" ]");
    }

    @Test
    void aHalfClosedConnectionGetsTheWholeReportBeforeItCloses() throws IOException {
        CompletableFuture<Map<Long, List<String>>> late = new CompletableFuture<>();
        server.watches = late;
        Socket report = asking("GET /commands/watches HTTP/1.1\r\n\r\n");
        report.shutdownOutput();

        try {
            assertThat(answerOf(asking(LAST_RUOK))).startsWith("HTTP/1.1 200 "); // The port has seen the end.
        } finally {
            late.complete(MANY);
        }
        assertThat(answerOf(report)).endsWith("null\n}\r\n0\r\n\r\n");
    }

    @Test
    void consecutiveReportsDoNotExhaustTheConnectionLimit() throws IOException {
        server.watches = CompletableFuture.completedFuture(Map.of(7L, List.of("/a")));
        for (int i = 0; i < 3 * OpenConnections.MAX; i++) {
            assertThat(answerOf(asking("GET /commands/watches HTTP/1.0\r\n\r\n")))
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void aMalformedPipelinedRequestIsRefusedAfterTheReport() throws IOException {
        assertThat(answerOf(asking("GET /commands/watches HTTP/1.1\r\n\r\none two three four\r\n\r\n")))
                .startsWith("HTTP/1.1 200 ")
                .contains("null\n}\r\n0\r\n\r\nHTTP/1.1 400 ");
    }

    @Test
    void theMemoryOfAReportIsReleasedEvenIfItsClientDisconnects() throws Exception {
        Semaphore givenBack = new Semaphore(0);
        for (Map<Long, List<String>> watches : List.of(MANY, Map.of(7L, List.of("/a")))) {
            server.watches = CompletableFuture.completedFuture(new BudgetedMap<>(watches, givenBack::release));
            try (Socket leaving = asking("GET /commands/watches HTTP/1.1\r\n\r\n")) {
                assertThat(leaving.getInputStream().read()).isEqualTo('H');
            }
            assertThat(givenBack.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

            server.watches = CompletableFuture.completedFuture(new BudgetedMap<>(watches, givenBack::release));
            assertThat(words.answer(Word.WCHC, 0)).startsWith("0x7");
            assertThat(givenBack.tryAcquire()).isTrue();
        }
    }

    @Test
    void aReportThatIsTooLongIsRefusedWithTheReason() throws IOException {
        server.watches = null;
        server.failure = new ReportTooLong("it would fill the heap");

        assertThat(answerOf(asking("GET /commands/wchp HTTP/1.1\r\nConnection: close\r\n\r\n")))
                .startsWith("HTTP/1.1 503 ")
                .contains("it would fill the heap");
        assertThat(words.answer(Word.WCHC, 0)).isEqualTo("it would fill the heap\n");
    }

    private Socket asking(String request) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String answerOf(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
