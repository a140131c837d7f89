package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the console page's requests without a browser. The page has the rights of an ordinary client, and no more. */
class ConsoleTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static ConsoleServer server;

    @BeforeAll
    static void startServer() throws IOException {
        server = new ConsoleServer("slowRequestThresholdMs=0");
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        server.close();
    }

    @Test
    void aLongChildListIsSentInPages() throws Exception {
        try (RawClient client = server.client();
                Page page = new Page(server.url())) {
            client.call(Op.CREATE, Requests.create("/many", null, 0));
            List<String> names =
                    IntStream.range(0, 4500).mapToObj("n%04d"::formatted).toList();
            server.createAll("/many", names, 1500);
            client.call(Op.SET_DATA, Requests.setData("/many/n0007", new byte[7], -1));

            List<JsonNode> pages = page.lines("children", "path", "/many");
            assertThat(pages).extracting(one -> one.get("names").size()).containsExactly(2000, 2000, 500);
            assertThat(pages.stream()
                            .flatMap(one -> Page.texts(one.get("names")))
                            .toList())
                    .isEqualTo(names);
            assertThat(page.ask("rows", "path", "/many", "names", "n0007/gone").findValuesAsText("bytes"))
                    .containsExactly("7", "0");
        }
    }

    @Test
    void aPageIsNotifiedOfChangesByOtherClients() throws Exception {
        try (RawClient client = server.client();
                Page page = new Page(server.url())) {
            client.call(Op.CREATE, Requests.create("/seen", "one".getBytes(StandardCharsets.UTF_8), 0));
            JsonNode node = page.ask("node", "path", "/seen");
            assertThat(Base64.getDecoder().decode(node.at("/data/base64").asText()))
                    .asString()
                    .isEqualTo("one");
            page.ask("children", "path", "/seen");
            client.call(Op.CREATE, Requests.create("/seen/child", null, 0));
            JsonNode change = page.nextChange();
            assertThat(change.get("type").asText()).isEqualTo("NODE_CHILDREN_CHANGED");
            assertThat(change.get("path").asText()).isEqualTo("/seen");
            assertThat(page.ask("children", "path", "/seen").get("all").asInt()).isOne();
            client.call(Op.SET_DATA, Requests.setData("/seen", new byte[1], -1));
            assertThat(page.nextChange().get("type").asText()).isEqualTo("NODE_DATA_CHANGED");
        }
    }

    @Test
    void aChangeNeedsAuthenticationAndObeysAcls() throws Exception {
        try (RawClient client = server.client();
                Page page = new Page(server.url())) {
            client.call(Op.CREATE, Requests.create("/mine", null, 0));
            assertThat(page.change("data", "x", "path", "/mine").get("status").asInt())
                    .isEqualTo(401);
            assertThat(page.change("login", "ann:secret").get("who")).hasToString("[\"digest:ann\"]");
            assertThat(page.change("data", "x", "path", "/mine", "version", "0")
                            .at("/stat/version")
                            .asInt())
                    .isOne();
            assertThat(page.change("data", "y", "path", "/mine", "version", "0"))
                    .hasToString(
                            "{\"error\":\"Version conflict: another client changed the znode.\",\"code\":\"BAD_VERSION\",\"status\":409}");
            assertThat(page.change("acl", "auth::cdrwa", "path", "/mine").has("stat"))
                    .isTrue();
            assertThat(client.call(Op.GET_DATA, Requests.read("/mine", false)).err())
                    .isEqualTo(-102);
            try (Page other = new Page(server.url())) {
                assertThat(other.ask("node", "path", "/mine").get("code").asText())
                        .isEqualTo("NO_AUTH");
                other.change("login", "bob:secret");
                assertThat(other.change("data", "z", "path", "/mine")
                                .get("status")
                                .asInt())
                        .isEqualTo(403);
            }
            String created = page.change("create", "data", "path", "/mine/a", "mode", "persistent_sequential")
                    .get("path")
                    .asText();
            assertThat(created).isEqualTo("/mine/a0000000000");
            assertThat(page.ask("descendants", "path", "/mine").get("count").asInt())
                    .isOne();
            assertThat(page.change("delete", "/mine\n" + created).get("code").asText())
                    .isEqualTo("NOT_EMPTY");
            assertThat(page.change("delete", created + "\n/mine").get("deleted").asInt())
                    .isEqualTo(2);
        }
    }

    @Test
    void aPageHasASessionThatClosesWithIt() throws Exception {
        String id;
        try (Page page = new Page(server.url())) {
            id = page.session();
            page.ask("node", "path", "/");
            JsonNode own = page.ask("sessions", "filter", id).get("rows").get(0);
            assertThat(own.get("watches").asInt()).isOne();
            assertThat(page.ask("session", "id", id).get("watches")).hasToString("[\"/\"]");
        }
        try (Page other = new Page(server.url())) {
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(other.ask("sessions", "filter", id)
                                    .get("matching")
                                    .asInt())
                            .isZero());
        }
    }

    @Test
    void aPageThatReconnectsKeepsItsSessionUntilItClosesIt() throws Exception {
        try (Page page = new Page(server.url())) {
            page.change("login", "returning:secret");
            JsonNode again = page.ask("live");
            assertThat(again.get("session").asText()).isEqualTo(page.session());
            assertThat(again.at("/who/0").asText()).isEqualTo("digest:returning");

            page.change("close", "");
            assertThat(page.ask("changes").get("code").asText()).isEqualTo("ENDED");
        }
    }

    @Test
    void theActivityViewShowsTheBusiestPath() throws Exception {
        try (RawClient client = server.client();
                Page page = new Page(server.url())) {
            client.call(Op.CREATE, Requests.create("/busy", null, 0));
            for (int i = 0; i < 2000; i++) {
                client.call(Op.EXISTS, Requests.read("/busy", false));
            }
            JsonNode busiest =
                    page.ask("activity", "by", "requests").get("paths").get(0);
            assertThat(busiest.get("path").asText()).isEqualTo("/busy");
            assertThat(busiest.get("share").asDouble()).isGreaterThan(0.3);
            assertThat(page.ask("activity", "by", "colour").get("error").asText())
                    .contains("requests, bytes or time");
            // The console caches the totals briefly, so it may still have those from before these requests.
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(page.ask("server").get("requests").asLong())
                            .isGreaterThan(2000));
        }
    }

    @ParameterizedTest(name = "{0} {1} with {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /console              | Host: localhost                                                   | 308 | location: /console/
            GET  | /                     | Host: localhost¶Accept: text/html                                 | 303 | location: /console/
            GET  | /                     | Host: localhost                                                   | 303 | location: /console/
            GET  | /console/             | Host: localhost:8080                                              | 200 | <title>Paddock</title>
            GET  | /console/             | Host: [::1]:8080                                                  | 200 | script-src 'self'
            GET  | /console/             | Host: evil.example                                                | 403 | add the name to admin.console.hosts
            GET  | /console/../main.js   | Host: localhost                                                   | 404 | no such file
            PUT  | /console/             | Host: localhost                                                   | 405 | GET
            GET  | /console/api/server   | Host: localhost                                                   | 403 | Only the console itself
            GET  | /console/api/server   | Host: localhost¶X-Paddock-Console: a                              | 200 | standalone
            GET  | /console/api/server   | Host: localhost¶X-Paddock-Console: a¶Origin: http://evil.example  | 403 | Only the console itself
            GET  | /console/api/server   | Host: localhost¶X-Paddock-Console: a¶Sec-Fetch-Site: cross-site   | 403 | Only the console itself
            GET  | /console/api/export?path=/ | Host: localhost                                              | 403 | Only the console itself
            GET  | /console/api/download?path=/ | Host: localhost¶X-Paddock-Console: a                       | 410 | no session
            GET  | /console/api/node?path=/ | Host: localhost¶X-Paddock-Console: a                           | 410 | no session
            POST | /console/api/delete   | Host: localhost¶X-Paddock-Console: a                              | 410 | no session
            POST | /console/api/data     | Host: localhost¶X-Paddock-Console: a¶Content-Length: 9000         | 413 | 8192 bytes
            OPTIONS | /console/api/data  | Host: localhost¶Origin: http://evil.example                       | 403 | Only the console itself
            """)
    void aRequestThatDoesNotComeFromThePageIsRefused(
            String method, String path, String headers, int status, String text) throws IOException {
        assertThat(raw(request(method + " " + path, headers.split("¶", -1))))
                .startsWith("HTTP/1.1 " + status + " ")
                .containsIgnoringCase(text);
    }

    @Test
    void requestsOnOneConnectionAreAnsweredInTheirOrder() throws Exception {
        try (Page page = new Page(server.url())) {
            String head = " HTTP/1.1\r\nHost: localhost\r\nX-Paddock-Console: " + page.token() + "\r\n";
            String answers = raw("GET /console/api/node?path=/zookeeper" + head + "\r\nGET /commands/ruok" + head
                    + "\r\nGET /console/api/node?path=nope" + head + "Connection: close\r\n\r\n");
            assertThat(answers)
                    .containsSubsequence(
                            "\"path\":\"/zookeeper\"", "\"ruok\"", "HTTP/1.1 400 ", "is not a valid znode path");
        }
    }

    private static String request(String line, String... headers) {
        return line + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\nConnection: close\r\n\r\n";
    }

    private static String raw(String request) throws IOException {
        return Http.raw(server.port(), request, LIMIT);
    }

    @Test
    void pagesAboveTheLimitAreRefused() throws Exception {
        List<Page> pages = new ArrayList<>();
        try {
            for (int i = 0; i < 32; i++) {
                pages.add(new Page(server.url()));
            }
            assertThat(raw(request("GET /console/api/live", "Host: localhost", "X-Paddock-Console: a")))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("32 console pages are open");
        } finally {
            for (Page page : pages) {
                page.close();
            }
        }
    }
}
