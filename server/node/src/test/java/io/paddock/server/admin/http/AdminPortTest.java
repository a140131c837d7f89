package io.paddock.server.admin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.key.AdminKey;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.storage.LogLines;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The resource limits of an AdminServer connection, and the responses to requests that reach no command. */
class AdminPortTest {

    @TempDir
    private Path directory;

    private final ScriptedServer server = new ScriptedServer();
    private final List<AdminPort> ports = new ArrayList<>();

    @AfterEach
    void closePorts() throws InterruptedException {
        for (AdminPort port : ports) {
            port.close();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            GET / HTTP/1.1                                       | 404 | The commands are at /commands/.
            GET /commands/../secret HTTP/1.1                     | 200 | Unknown command: ../secret
            GET /commandsruok HTTP/1.1                           | 404 | The commands are at /commands/.
            GET /commands/%zz HTTP/1.1                           | 400 | The URL contains an invalid percent-encoding.
            GET /commands/nope HTTP/1.1                          | 200 | Unknown command: nope
            GET /commands/%22%3cb%3e%0a HTTP/1.1                 | 200 | Unknown command: \\"<b>\\n
            GET /commands/ruok/ HTTP/1.1                         | 200 | Unknown command: ruok/
            PUT /commands/ruok HTTP/1.1                          | 405 | Method not allowed; use GET.
            POST /commands/ruok HTTP/1.1                         | 405 | This command requires GET
            GET /commands/restore HTTP/1.1                       | 405 | This command requires POST
            TRACE / HTTP/1.1                                     | 403 | The TRACE method is not allowed.
            one two three four                                   | 400 | Malformed HTTP request.
            """)
    void aRequestThatReachesNoCommandGetsAStatusAndAMessage(String line, int status, String sentence) throws Exception {
        assertThat(ask(open("30000"), line + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 " + status + " ")
                .contains(sentence);
    }

    @Test
    void aLineMayEndWithABareLineFeedExceptInAChunkedBody() throws Exception {
        InetSocketAddress address = open("30000");
        String chunked = "GET /commands/ruok HTTP/1.1\nConnection: close\nTransfer-Encoding: chunked\n\n";

        assertThat(ask(address, "GET /commands/ruok HTTP/1.0\n\n")).startsWith("HTTP/1.1 200 ");
        assertThat(ask(address, "GET /commands/ruok HTTP/1.0\r\nHost: a\r\n\n")).startsWith("HTTP/1.1 200 ");
        assertThat(ask(address, chunked + "1\r\na\r\n0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
        assertThat(ask(address, chunked + "1;x\na\r\n0\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(ask(address, chunked + "1\r\na\n0\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    }

    @ParameterizedTest(name = "{0} with Host {1} and Origin {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            http://zk.example:8080/commands/ruok    |             |                     | 200
            HTTPS://[::1]/commands/ruok?a=http://b/ | zk.example  |                     | 200
            http://localhost                        |             |                     | 404
            http://localhost/commands/ruok          | localhost   | http://localhost    | 200
            http://localhost/commands/ruok          | bad.example | http://bad.example  | 403
            http://bad.example/commands/ruok        | localhost   | http://localhost    | 403
            http://bad.example/commands/ruok        |             | http://bad.example  | 403
            http://localhost/commands/stmk          | localhost   | http://bad.example  | 403
            http://user@localhost/commands/ruok     | localhost   |                     | 404
            """)
    void aWholeUrlIsServedUnlessABrowserUsesAForeignName(String url, String host, String origin, int status)
            throws Exception {
        String headers =
                (host == null ? "" : "Host: " + host + "\r\n") + (origin == null ? "" : "Origin: " + origin + "\r\n");

        assertThat(ask(open("30000"), "GET " + url + " HTTP/1.0\r\n" + headers + "\r\n"))
                .startsWith("HTTP/1.1 " + status + " ");
    }

    @Test
    void aRequestThatIsTooLongIsRefusedBeforeItsEnd() throws Exception {
        InetSocketAddress address = open("30000");
        String much = "a".repeat(9_000);
        assertThat(ask(address, "GET /" + much + " HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 414 ");
        assertThat(ask(address, "GET / HTTP/1.1\r\nX: " + much + "\r\n\r\n")).startsWith("HTTP/1.1 431 ");
        assertThat(ask(address, "POST /commands HTTP/1.1\r\nContent-Length: 9000\r\n\r\n"))
                .startsWith("HTTP/1.1 413 ")
                .contains("8192 bytes");
    }

    @Test
    void anUnknownExpectHeaderClosesTheConnection() throws Exception {
        assertThat(ask(open("30000"), "GET /commands/ruok HTTP/1.1\r\nExpect: x\r\n\r\n".repeat(5)))
                .startsWith("HTTP/1.1 417 ")
                .containsOnlyOnce("HTTP/1.1 ");
    }

    @Test
    void requestsAfterConnectionCloseCannotPileUpInterimResponses() throws Exception {
        // The snapshot never arrives.
        String last = "GET /commands/snapshot HTTP/1.1\r\nAuthorization: digest all:x\r\nConnection: close\r\n\r\n";
        String more = "GET / HTTP/1.1\r\nExpect: 100-continue\r\n\r\n";
        assertThat(ask(open("30000"), last + more.repeat(30)).lines())
                .filteredOn(line -> line.startsWith("HTTP/1.1 100 "))
                .hasSizeLessThan(20);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            POST                                   | 401 | Auth info is missing for the command
            POST with Authorization: digest some:x | 403 | Not authorized
            """)
    void aRestoreIsRefusedBeforeTheFileIsUploaded(String request, int status, String error) throws Exception {
        String[] parts = request.split(" with ", -1);
        String head = parts[0] + " /commands/rest?x=y HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 900000\r\n"
                + (parts.length == 2 ? parts[1] + "\r\n" : "") + "Connection: close\r\n\r\n";
        assertThat(ask(open("30000"), head))
                .startsWith("HTTP/1.1 " + status + " ")
                .contains(error);
    }

    @Test
    void aLargeSnapshotIsRestoredEvenAfterAnInvalidUpload() throws Exception {
        server.uploads = directory;
        InetSocketAddress address = open("30000");
        byte[] content = new byte[5_000_001];
        new Random(1).nextBytes(content);
        content[0] = 0;
        assertThat(restore(address, content))
                .startsWith("HTTP/1.1 500 ")
                .contains("nothing has changed: it has invalid magic number 0x0");
        content[0] = 7;
        assertThat(restore(address, content)).startsWith("HTTP/1.1 200 ").contains("\"last_zxid\" : 7,");
        assertThat(server.restored).isEqualTo(content);
        assertThat(restore(address, content)).startsWith("HTTP/1.1 429 ");
        server.noRestore = "It is a member";
        assertThat(restore(address, content)).startsWith("HTTP/1.1 409 ").contains("It is a member");
        assertThat(directory).isEmptyDirectory();
    }

    private static String restore(InetSocketAddress address, byte[] content) throws IOException {
        String head = "POST /commands/restore HTTP/1.1\r\nAuthorization: digest all:x\r\nContent-Length: "
                + content.length + "\r\n\r\n";
        try (Socket socket = connect(address)) {
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(content);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aLargeSnapshotArrivesWhole() throws Exception {
        byte[] content = new byte[5_000_001];
        new Random(1).nextBytes(content);
        Path file = Files.write(directory.resolve("snapshot.7"), content);
        server.snapshot.complete(new DataAccess.WrittenSnapshot(file, 7));
        try (Socket socket = connect(open("30000"))) {
            String request = "GET /commands/snapshot HTTP/1.1\r\nAuthorization: digest all:x\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] answer = socket.getInputStream().readAllBytes();
            int head = answer.length - content.length;
            assertThat(new String(answer, 0, head, StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200 ")
                    .contains("last_zxid: 0x7\r\n", "snapshot_size: 5000001\r\n");
            assertThat(Arrays.copyOfRange(answer, head, answer.length)).isEqualTo(content);
        }
    }

    @Test
    @Tag("long")
    void anIncompleteRequestTimesOutAndAnIdleConnectionClosesSilently() throws Exception {
        InetSocketAddress address = open("2000"); // This thread has to send within that time.
        assertThat(ask(address, "GET /commands HTTP/1.1\r\nHost:")).startsWith("HTTP/1.1 408 ");
        assertThat(ask(address, "")).isEmpty();
        assertThat(ask(address, "GET /commands/zabstate HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ")
                .doesNotContain("408");
    }

    @Test
    void connectionsAboveTheLimitAreRefusedUntilOthersClose() throws Exception {
        InetSocketAddress address = open("30000");
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < OpenConnections.MAX; i++) {
                Socket socket = connect(address);
                open.add(socket);
                socket.getOutputStream().write("HEAD /commands HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().read()).isEqualTo('H'); // It is counted.
            }
            assertThat(ask(address, "")).startsWith("HTTP/1.1 503 ").contains("64 connections");
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
        String answer = "503";
        while (answer.contains("503")) { // Until the port has seen that they are gone.
            answer = ask(address, "GET /commands HTTP/1.1\r\nConnection: close\r\n\r\n");
        }
        assertThat(answer).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void aServerThatIsNotServingReportsThatAndStillRunsEnv() throws Exception {
        InetSocketAddress address = open("30000");
        server.mode = Mode.NOT_SERVING;
        String end = " HTTP/1.1\r\nConnection: close\r\n\r\n";
        assertThat(ask(address, "GET /commands/srvr" + end))
                .startsWith("HTTP/1.1 200 ")
                .contains("\"command\" : \"srvr\"", "not currently serving requests");
        assertThat(ask(address, "GET /commands/env" + end)).contains("\"java.version\"", "\"error\" : null");
    }

    @Test
    void aServerThatIsTooBusyRespondsWith503() throws Exception {
        assertThat(ask(open("30000"), "GET /commands/cons HTTP/1.1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 503 ")
                .contains("too busy");
    }

    @Test
    void aPasswordArrivesInTheBytesThatWereSent() throws Exception {
        byte[] login = "all:p\u00e4ss\u20ac".getBytes(StandardCharsets.UTF_8);
        server.snapshot = null;
        try (Socket socket = connect(open("30000"))) {
            OutputStream out = socket.getOutputStream();
            out.write("GET /commands/snapshot HTTP/1.1\r\nAuthorization: digest ".getBytes(StandardCharsets.US_ASCII));
            out.write(login);
            out.write("\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 503 ");
        }
        assertThat(server.credential).isEqualTo(login);
    }

    @Test
    void anUnexpectedFailureGetsStatus500AndLogsAWarning() throws Exception {
        server.failure = new UnsupportedOperationException("nobody thought of that");
        try (LogLines log = new LogLines(Exchange.class)) {
            assertThat(ask(open("30000"), "GET /commands/cons HTTP/1.1\r\n\r\n"))
                    .startsWith("HTTP/1.1 500 ")
                    .contains("Internal error; see the server log.");
            assertThat(log.lines()).containsExactly("WARN An AdminServer request failed");
        }
    }

    @Test
    void anUnresolvableAddressIsLoggedAsADnsFailure() {
        Properties properties = new Properties();
        properties.setProperty("zookeeper.admin.serverAddress", "1::2::3"); // Wrong without asking a name service.
        AdminPort port = port(config(properties));
        try (LogLines log = new LogLines(AdminPort.class)) {
            assertThatThrownBy(() -> port.open().join()).hasCauseInstanceOf(UnresolvedAddressException.class);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .startsWith("WARN ")
                    .contains("DNS lookup of 1::2::3 failed");
        }
    }

    @Test
    void aPortConflictFailsOnlyTheSecondAdminServer() throws Exception {
        InetSocketAddress address = open("30000");
        AdminPort second = port(config("30000", Integer.toString(address.getPort())));
        assertThatThrownBy(() -> second.open().join()).hasMessageContaining("Address already in use");
        assertThat(ask(address, "GET /commands HTTP/1.1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ");
    }

    private InetSocketAddress open(String idleMs) {
        return port(config(idleMs, "0")).open().join();
    }

    private AdminPort port(ServerConfig config) {
        Metrics metrics = new Metrics();
        FourLetterWords words = new FourLetterWords(config, metrics, server);
        AdminPort port = new AdminPort(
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
        ports.add(port);
        return port;
    }

    private static ServerConfig config(String idleMs, String port) {
        Properties properties = new Properties();
        properties.setProperty("zookeeper.admin.serverPort", port);
        properties.setProperty("zookeeper.admin.idleTimeout", idleMs);
        return config(properties);
    }

    private static ServerConfig config(Properties properties) {
        return ((ConfigResult.Accepted) ServerConfigReader.embedded(Path.of("/opt/zk/data"), properties)).config();
    }

    private static Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(10_000);
        return socket;
    }

    /** All that comes back until the port closes the connection. */
    private static String ask(InetSocketAddress address, String request) throws IOException {
        try (Socket socket = connect(address)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
