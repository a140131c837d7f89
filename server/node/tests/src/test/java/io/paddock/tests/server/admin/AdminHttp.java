package io.paddock.tests.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.ServerProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends AdminServer commands, and reduces the responses to the parts that are comparable between two servers. */
final class AdminHttp {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Pattern STARTED =
            Pattern.compile("Started AdminServer on address (\\S+), port (\\d+) and command URL (\\S+)");

    private AdminHttp() {}

    /** Where a server has its commands, by its log. */
    static String urlOf(ServerProcess process) {
        return Eventually.eventually(LIMIT, () -> {
            Matcher line = STARTED.matcher(process.log());
            assertThat(line.find()).isTrue();
            return "http://" + line.group(1) + ":" + line.group(2) + line.group(3);
        });
    }

    static JsonNode fields(String url, String command) throws IOException {
        HttpResponse<String> answer = Http.get(url + "/" + command);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/json");
        return new ObjectMapper().readTree(answer.body());
    }

    /** Keys and types; the outermost in order, while Apache's server has inner ones as reflection finds them. Objects by session or time have one entry in both servers, and its key is a number. */
    static String shape(JsonNode value) {
        return shape(value, true);
    }

    private static String shape(JsonNode value, boolean ordered) {
        StringBuilder shape = new StringBuilder();
        if (value.isObject()) {

            Map<String, JsonNode> fields = ordered ? new LinkedHashMap<>() : new TreeMap<>();
            value.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
            fields.forEach((key, field) -> {
                boolean emptyBucket = key.matches("\\d+") && field.isEmpty();
                if (!emptyBucket) {
                    shape.append(key.replaceAll("^\\d+$", "#"))
                            .append(": ")
                            .append(shape(field, false))
                            .append('\n');
                }
            });
            return "{\n" + shape + "}";
        } else if (value.isArray()) {
            return "[" + (value.isEmpty() ? "" : shape(value.get(0), false)) + "]";
        }
        return type(value);
    }

    static String type(JsonNode value) {
        return value.isIntegralNumber() ? "whole" : value.getNodeType().toString();
    }
}
