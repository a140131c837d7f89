package io.paddock.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which AdminServers get the password. */
class HttpRouteTest {

    @Test
    void aTlsOnlyLocalServerKeepsThePasswordFromOtherHostsHttpPorts() throws IOException {
        ClientSettings settings =
                ClientSettings.read(null, new Properties(), "digest super:pw").forPort(true);

        assertThat(HttpRoute.found(URI.create("http://zk2:8080"), settings, false)
                        .sendsPassword())
                .isFalse();
        assertThat(HttpRoute.found(URI.create("https://zk2:8080"), settings, false)
                        .sendsPassword())
                .isTrue();
        assertThat(HttpRoute.found(URI.create("http://localhost:8080"), settings, true)
                        .sendsPassword())
                .isTrue();
    }

    /** As with a tunnel that forwards only the TLS port of server 1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <html>                                                                | false
            {"error": "Not found"}                                                | false
            {"server_id": 2}                                                      | false
            {"server_id": 1}                                                      | true
            {"error": "This ZooKeeper instance is not currently serving requests"} | true
            """)
    void withTlsSettingsAnotherProgramOnLoopbackGetsNoPassword(String response, boolean isSent) throws IOException {
        List<String> credentials = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            credentials.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            ClientSettings settings = new ClientSettings(new Properties(), "digest super:pw", true);
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            AdminClient client = new AdminTarget(new Member(1, null, null, null), null)
                    .client(HttpRoute.found(url, settings, true), settings);

            Throwable refusal =
                    catchThrowable(() -> client.open("sessions", Map.of()).close());

            assertThat(credentials.contains(settings.auth())).isEqualTo(isSent);
            assertThat(refusal == null).isEqualTo(isSent);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true",
        "127.0.1.1, true",
        "localhost, true",
        "[::1], true",
        "zk1, false",
        "192.0.2.1, false",
        "127.0.0.1.example.com, false",
        "127.0.0.256, false"
    })
    void withTlsSettingsOnlyLoopbackGetsThePasswordInPlaintext(String host, boolean isSent) {
        ClientSettings settings = new ClientSettings(new Properties(), "digest super:pw", true);

        assertThat(HttpRoute.found(URI.create("http://" + host + ":1"), settings, true)
                        .sendsPassword())
                .isEqualTo(isSent);
        assertThat(settings.withholdsPassword(host)).isEqualTo(!isSent);
    }
}
