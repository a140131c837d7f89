package io.paddock.server.admin.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A response whose body is a string.
 *
 * @param contentType null to omit the header; browsers then render the list of commands as HTML, as they do with
 *     ZooKeeper
 * @param headers additional headers
 */
record TextResponse(HttpResponseStatus status, String contentType, String body, Map<String, String> headers)
        implements AdminHttpResponse {

    static final String JSON = "application/json";

    private static final String ALLOWED = "GET, HEAD, POST, OPTIONS";

    private static TextResponse json(HttpResponseStatus status, Map<String, ?> fields) {
        return new TextResponse(status, JSON, JsonText.of(fields), Map.of());
    }

    /** @param result the command's result fields; an {@code error} field reports a mistake in the request */
    static TextResponse success(Command command, Map<String, ?> result) {
        return json(HttpResponseStatus.OK, fields(command, result));
    }

    /** Returns the fields of a {@link #success} response. */
    static Map<String, Object> fields(Command command, Map<String, ?> result) {
        Map<String, Object> fields = new LinkedHashMap<>(result);
        fields.put("command", command.text());
        fields.putIfAbsent("error", null);
        return fields;
    }

    /** @param name the command's name, as spelled in the request */
    static TextResponse failure(HttpResponseStatus status, String name, String error) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("command", name);
        fields.put("error", error);
        return json(status, fields);
    }

    static TextResponse page(String html) {
        return new TextResponse(HttpResponseStatus.OK, null, html, Map.of());
    }

    /** Returns a plain-text response, for requests that reach no command. */
    static TextResponse sentence(HttpResponseStatus status, String text) {
        return new TextResponse(status, "text/plain; charset=utf-8", text + "\n", Map.of());
    }

    TextResponse with(Map<String, String> more) {
        return new TextResponse(status, contentType, body, more);
    }

    @Override
    public ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        if (contentType != null) {
            all.put("content-type", contentType);
            all.put("x-content-type-options", "nosniff");
        }
        if (contentType == null || status.equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            all.put("allow", ALLOWED);
        }
        return new BytesResponse(status, all, body.getBytes(StandardCharsets.UTF_8)).send(context, keepAlive, bodiless);
    }

    /** Sends this response and closes the connection. */
    @SuppressWarnings("FutureReturnValueIgnored") // The connection closes whether or not the write succeeds.
    void sendLast(ChannelHandlerContext context) {
        send(context, false, false);
    }

    @Override
    public Text text() {
        return new Text(status.code(), body, Collections.emptyIterator(), () -> {});
    }
}
