package io.paddock.testsupport;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Sends one HTTP request on a new connection. Headers are given as names and values in turn. */
public final class Http {

    private Http() {}

    public static HttpResponse<String> get(String url, String... headers) throws IOException {
        return send(request(url, headers).build());
    }

    /** Sends a POST without a body. */
    public static HttpResponse<String> post(String url, String... headers) throws IOException {
        return send(
                request(url, headers).POST(HttpRequest.BodyPublishers.noBody()).build());
    }

    private static HttpRequest.Builder request(String url, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        return headers.length == 0 ? request : request.headers(headers);
    }

    public static HttpResponse<String> send(HttpRequest request) throws IOException {
        return send(request, HttpResponse.BodyHandlers.ofString());
    }

    public static <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) throws IOException {
        try {
            return HttpClient.newHttpClient().send(request, body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the response", e);
        }
    }

    /** Sends the text unchanged to a loopback port, and returns all that arrives until the server closes the connection. */
    public static String raw(int port, String request, Duration limit) throws IOException {
        return FourLetterWord.ask(port, request.getBytes(StandardCharsets.UTF_8), limit);
    }
}
