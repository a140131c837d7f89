package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FreePorts;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The HTTP ports refuse DNS rebinding and cross-site requests, and serve programs under any host name. */
class ForeignPageTest {

    private static final int METRICS_PORT = FreePorts.one();

    private static ConsoleServer server;

    @BeforeAll
    static void startServer() {
        server = new ConsoleServer(
                "admin.console.hosts=zk.corp.example",
                "admin.rateLimiterIntervalInMS=0",
                "admin.snapshot.enabled=true",
                "admin.restore.enabled=true",
                "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                "metricsProvider.httpHost=127.0.0.1",
                "metricsProvider.httpPort=" + METRICS_PORT);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "User-Agent: Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0",
                "User-Agent: curl/8.5.0¶Accept-Language:",
                "Referer: http://site.example:8080/",
                "Origin: null",
                "Sec-Fetch-Site: same-origin¶Sec-Fetch-Mode: cors"
            })
    void aBrowserWithAForeignHostNameIsRefusedOnEveryRoute(String browser) throws IOException {
        String headers = "Host: site.example:8080¶Authorization: digest any:thing¶" + browser;
        for (String line : new String[] {
            "GET /",
            "GET /commands",
            "GET /commands/ruok",
            "GET /commands/snapshot",
            "POST /commands/restore",
            "GET /console/"
        }) {
            assertThat(server.http(line, headers))
                    .as(line)
                    .startsWith("HTTP/1.1 403 ")
                    .contains("admin.console.hosts");
        }
        assertThat(ConsoleServer.http(METRICS_PORT, "GET /metrics", headers)).startsWith("HTTP/1.1 403 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host: 10.244.1.7:8080¶User-Agent: kube-probe/1.30",
                "Host: zk-0.zk-hs.default.svc.cluster.local:8080¶User-Agent: Prometheus/2.53.0",
                "Host: zookeeper.kafka¶User-Agent: curl/8.5.0",
                "Host: zk1.example.com¶User-Agent: node¶Accept-Language: *¶Sec-Fetch-Mode: cors",
                "Host: zk1.example.com¶User-Agent: Mozilla/5.0 (Windows NT 10.0) PowerShell/7.4.1",
                "User-Agent: a script that sends no Host",
                "Host: 10.244.1.7:8080¶Accept-Language: en",
                "Host: [::1]:8080¶Accept-Language: en",
                "Host: ZK.corp.example:8080¶Accept-Language: en"
            })
    void programsAndKnownHostNamesAreServed(String headers) throws IOException {
        assertThat(server.http("GET /commands/ruok", headers)).startsWith("HTTP/1.1 200 ");
        assertThat(server.http("GET /commands/snapshot?streaming=false", headers + "¶Authorization: ip"))
                .startsWith("HTTP/1.1 200 ");
        assertThat(ConsoleServer.http(METRICS_PORT, "GET /metrics", headers)).startsWith("HTTP/1.1 200 ");
    }

    @ParameterizedTest(name = "{0} with {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            GET /commands/srst               | Sec-Fetch-Site: cross-site                | 403
            GET /commands/%73rst             | Sec-Fetch-Site: same-site                 | 403
            GET /commands/crst               | Referer: http://site.example/localhost    | 403
            GET /commands/stmk?traceMask=1   | Origin: null                              | 403
            GET /commands/snapshot           | Origin: http://localhost:81               | 403
            POST /commands/restore           | Origin: http://site.example               | 403
            GET /commands/srst               | Sec-Fetch-Site: none                      | 200
            GET /commands/srst               | Referer: http://localhost/commands        | 200
            GET /commands/mntr               | Sec-Fetch-Site: cross-site                | 200
            """)
    void anotherSiteMayLinkToCommandsButNotChangeAnything(String line, String header, int status) throws IOException {
        assertThat(server.http(line, "Host: localhost¶Authorization: ip¶" + header))
                .startsWith("HTTP/1.1 " + status + " ");
    }
}
