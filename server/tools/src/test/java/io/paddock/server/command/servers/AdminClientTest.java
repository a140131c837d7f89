package io.paddock.server.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.AdminClient;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Responses that no healthy server sends. */
class AdminClientTest {

    private final ServerOptions options = new ServerOptions();
    private HttpServer server;

    private AdminClient client(HttpHandler handler) throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", handler);
        server.start();
        options.server = "http://127.0.0.1:" + server.getAddress().getPort() + "/console/";
        OutputStream nowhere = OutputStream.nullOutputStream();
        return options.admin(new Terminal(nowhere, nowhere, Map.of()));
    }

    private static HttpHandler body(String start, String repeatedForEver) {
        return exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(start.getBytes(StandardCharsets.UTF_8));
                byte[] more = repeatedForEver.repeat(1_000).getBytes(StandardCharsets.UTF_8);
                while (more.length > 0) {
                    out.write(more);
                }
            }
        };
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    @Test
    void anEndlessResponseIsRefused() throws Exception {
        AdminClient client = client(body("{\"a\":[", "\"" + "x".repeat(100) + "\","));
        assertThatIOException().isThrownBy(() -> client.get("any", Map.of())).withMessageContaining("more than");
    }

    @Test
    void theCallerCanLeaveAnEndlessStream() throws Exception {
        List<Object> seen = new ArrayList<>();
        client(body("", "{\"n\":1}\n")).stream("any", Map.of(), fields -> seen.add(fields.get("n")) && seen.size() < 3);
        assertThat(seen).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aStreamThatBreaksOffIsAnError() throws Exception {
        AdminClient client = client(body("{\"n\":1}\n{\"n\":[2", ""));
        assertThatIOException()
                .isThrownBy(() -> client.stream("any", Map.of(), fields -> true))
                .withMessageContaining("is incomplete");
    }

    @Test
    void credentialsComeFromAWindowsFileAndFollowNoRedirect(@TempDir Path folder) throws Exception {
        options.authFile = Files.writeString(folder.resolve("auth"), "digest \tsuper:pw\r\n", StandardCharsets.UTF_16);
        List<String> requests = new CopyOnWriteArrayList<>();
        AdminClient client = client(exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        assertThatIOException()
                .isThrownBy(() -> client.get("any", Map.of("path", "/a&b")))
                .withMessageContaining("HTTP status 302");
        assertThat(requests).containsExactly("/commands/any?path=%2Fa%26b digest super:pw");
    }
}
