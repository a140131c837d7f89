package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.paddock.testsupport.Eventually;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Imitates the console page: opens a session, and sends requests with its token. */
final class Page implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final String url;
    private final JsonNode session;
    private final ArrayDeque<JsonNode> changes = new ArrayDeque<>();

    /** @param headers names and values of more headers for the request that opens the session */
    Page(String url, String... headers) throws IOException, InterruptedException {
        this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), url, headers);
    }

    Page(HttpClient http, String url, String... headers) throws IOException, InterruptedException {
        this.http = http;
        this.url = url;
        HttpRequest.Builder live =
                HttpRequest.newBuilder(URI.create(url + "api/live")).header("x-paddock-console", "none");
        if (headers.length > 0) {
            live.headers(headers);
        }
        HttpResponse<String> answer = http.send(live.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        session = JSON.readTree(answer.body());
        ask("changes"); // The server soon closes a session that no page has used.
    }

    String session() {
        return session.get("session").asText();
    }

    /** The identities that the session started with. */
    List<String> who() {
        return texts(session.get("who")).toList();
    }

    static Stream<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).map(JsonNode::asText);
    }

    String token() {
        return session.get("token").asText();
    }

    /** Waits for the next watch event. */
    JsonNode nextChange() {
        Eventually.eventually(Duration.ofSeconds(30), () -> {
            ask("changes").get("changes").forEach(changes::add);
            assertThat(changes).isNotEmpty();
        });
        return changes.remove();
    }

    /** @param parameters names and values */
    JsonNode ask(String question, String... parameters) throws IOException, InterruptedException {
        return fields(HttpRequest.newBuilder(uri(question, parameters)));
    }

    JsonNode change(String question, String body, String... parameters) throws IOException, InterruptedException {
        return fields(
                HttpRequest.newBuilder(uri(question, parameters)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    JsonNode change(String question, byte[] body, String... parameters) throws IOException, InterruptedException {
        return fields(
                HttpRequest.newBuilder(uri(question, parameters)).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    <T> HttpResponse<T> get(HttpResponse.BodyHandler<T> body, String question, String... parameters)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(uri(question, parameters))
                        .header("x-paddock-console", token())
                        .build(),
                body);
    }

    /** Returns the lines of a streamed response before its end marker, which must be there. */
    List<String> textLines(String question, String... parameters) throws IOException, InterruptedException {
        List<String> lines = get(HttpResponse.BodyHandlers.ofString(), question, parameters)
                .body()
                .lines()
                .toList();
        assertThat(lines).last().isEqualTo("{\"end\":true}");
        return lines.subList(0, lines.size() - 1);
    }

    List<JsonNode> lines(String question, String... parameters) throws IOException, InterruptedException {
        List<JsonNode> lines = new ArrayList<>();
        for (String line : textLines(question, parameters)) {
            lines.add(JSON.readTree(line));
        }
        return lines;
    }

    private URI uri(String question, String... parameters) {
        StringBuilder uri = new StringBuilder(url).append("api/").append(question);
        for (int i = 0; i < parameters.length; i += 2) {
            uri.append(i == 0 ? '?' : '&').append(parameters[i]).append('=');
            uri.append(URLEncoder.encode(parameters[i + 1], StandardCharsets.UTF_8));
        }
        return URI.create(uri.toString());
    }

    /** With the status if that is not 200. */
    private JsonNode fields(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer =
                http.send(request.header("x-paddock-console", token()).build(), HttpResponse.BodyHandlers.ofString());
        JsonNode fields = JSON.readTree(answer.body());
        if (answer.statusCode() != 200) {
            ((ObjectNode) fields).put("status", answer.statusCode());
        }
        return fields;
    }

    @Override
    public void close() throws IOException {
        try {
            change("close", "");
        } catch (ConnectException stopped) {
            // The session has ended with its server.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
