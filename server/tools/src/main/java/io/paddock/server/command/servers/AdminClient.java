package io.paddock.server.command.servers;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsFailure;
import io.paddock.common.tls.TlsSettings;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Sends commands to one AdminServer. Thread-safe. The messages of its exceptions are for the user.
 *
 * @param url the URL below which the commands are, without a slash at the end
 * @param isLocal the server runs on this machine, so its certificate need not name the address in the URL
 */
public record AdminClient(URI url, ClientSettings settings, boolean isLocal) {

    /** Takes one JSON object of a streamed response. */
    public interface RecordHandler {
        /** Returns false to end the response early. */
        boolean accept(Map<String, Object> fields) throws IOException;
    }

    static final String DEFAULT_PATH = "/commands";

    /** The longest silence, and the longest time for a whole response that is not streamed. A drain takes up to 15 s, and may wait for others. */
    static final Duration RESPONSE_LIMIT = Duration.ofSeconds(90);

    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int RESPONSE_BYTES_MAX = 16 << 20;
    private static final int RECORD_BYTES_MAX = 64 << 20;

    static {
        System.setProperty("sun.net.http.retryPost", "false"); // A repeated shed would close more connections.
    }

    /** Returns the fields of the response. The field {@code error} becomes an exception. */
    public Map<String, Object> get(String command, Map<String, String> parameters) throws IOException {
        return call("GET", command, parameters);
    }

    public Map<String, Object> post(String command, Map<String, String> parameters) throws IOException {
        return call("POST", command, parameters);
    }

    /** Passes on each JSON object of the response as it arrives. A response that breaks off is an exception. */
    public void stream(String command, Map<String, String> parameters, RecordHandler handler) throws IOException {
        HttpURLConnection http = send("GET", command, parameters);
        try {
            JsonReader reader = new JsonReader(http.getInputStream(), RECORD_BYTES_MAX);
            Map<String, Object> fields = next(reader, command);
            while (fields != null && handler.accept(fields)) {
                fields = next(reader, command);
            }
        } finally {
            http.disconnect();
        }
    }

    /** Returns the body of the response. The caller closes it. */
    public InputStream open(String command, Map<String, String> parameters) throws IOException {
        return send("GET", command, parameters).getInputStream();
    }

    /** Returns the fields of a command that needs no credentials, including {@code error}. */
    Map<String, Object> query(String command) throws IOException {
        AdminClient anonymous = new AdminClient(url, new ClientSettings(settings.properties(), ""), isLocal);
        return fieldsOf(anonymous.send("GET", command, Map.of()), command);
    }

    private Map<String, Object> call(String method, String command, Map<String, String> parameters) throws IOException {
        Map<String, Object> fields = fieldsOf(send(method, command, parameters), command);
        if (fields.get("error") != null) {
            throw new IOException(fields.get("error").toString());
        } else if (fields.isEmpty()) {
            throw new IOException(url + "/" + command + " is not an AdminServer command: the response is not JSON.");
        }
        return fields;
    }

    private Map<String, Object> next(JsonReader reader, String command) throws IOException {
        try {
            return reader.next();
        } catch (IOException e) {
            throw incomplete(command, e);
        }
    }

    /** Returns a connection whose response has status 200. */
    private HttpURLConnection send(String method, String command, Map<String, String> parameters) throws IOException {
        String query = parameters.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        HttpURLConnection http =
                (HttpURLConnection) URI.create(url + "/" + command + (query.isEmpty() ? "" : "?" + query))
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection https) {
            useTls(https);
        }
        http.setRequestMethod(method);
        http.setInstanceFollowRedirects(false);
        http.setConnectTimeout(CONNECT_TIMEOUT_MS);
        http.setReadTimeout((int) RESPONSE_LIMIT.toMillis());
        http.setRequestProperty("Authorization", authorization());
        int status;
        try {
            status = http.getResponseCode();
        } catch (SSLException e) {
            throw new IOException(
                    "TLS connection to " + url + " failed: " + TlsFailure.explanation(e, "server")
                            + ". Pass the zookeeper.ssl.* stores with --client-configuration.",
                    e);
        } catch (IOException e) {
            throw new IOException(
                    "no response from " + url + "/" + command + ": " + e.getMessage()
                            + ". Check that the server runs, and that its log says \"Started AdminServer\"",
                    e);
        }
        if (status != HttpURLConnection.HTTP_OK) {
            throw refusal(status, command, fieldsOf(http, command).get("error"));
        }
        return http;
    }

    /** Without credentials the caller is known by its address, which is enough while the root has its default ACL. */
    private String authorization() throws IOException {
        if (settings.auth().split(" ", -1).length > 2) {
            throw new IOException("The AdminServer does not accept credentials that contain a space.");
        }
        return settings.auth().isEmpty() ? "ip" : settings.auth();
    }

    private IOException refusal(int status, String command, Object error) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN) {
            return new IOException(Objects.toString(error, "HTTP status " + status)
                    + ". The command needs all permissions on /; set for example ZOO_AUTH='digest super:password'");
        } else if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return new IOException(url + "/" + command + " is not an AdminServer command (HTTP status 404)."
                    + " Check the URL. The server may run ZooKeeper or an earlier release.");
        }
        return new IOException(Objects.toString(
                error, url + "/" + command + " is not an AdminServer command (HTTP status " + status + ")"));
    }

    private void useTls(HttpsURLConnection https) throws IOException {
        Properties properties = new Properties(settings.properties());
        if (isLocal) {
            properties.setProperty("zookeeper.ssl.hostnameVerification", "false");
        }
        TlsSettings tls = TlsSettings.read("zookeeper.ssl.", properties::getProperty, false);
        if (!tls.checksServerName()) {
            https.setHostnameVerifier((host, session) -> true);
        }
        https.setSSLSocketFactory(TlsContext.load(tls).sslContext().getSocketFactory());
    }

    /** Returns no fields for a body that is not JSON. */
    private Map<String, Object> fieldsOf(HttpURLConnection http, String command) throws IOException {
        try {
            InputStream body = http.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST
                    ? http.getInputStream()
                    : http.getErrorStream();
            return body == null
                    ? Map.of()
                    : Objects.requireNonNullElse(
                            new JsonReader(withDeadline(body), RESPONSE_BYTES_MAX).next(), Map.of());
        } catch (JsonProcessingException notJson) {
            return Map.of();
        } catch (IOException e) {
            throw incomplete(command, e);
        } finally {
            http.disconnect();
        }
    }

    private IOException incomplete(String command, IOException cause) {
        String reason = cause instanceof JsonProcessingException json ? json.getOriginalMessage() : cause.getMessage();
        return new IOException("The response of " + url + "/" + command + " is incomplete: " + reason, cause);
    }

    private static InputStream withDeadline(InputStream body) {
        long deadline = System.nanoTime() + RESPONSE_LIMIT.toNanos();
        return new FilterInputStream(body) {
            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                if (System.nanoTime() - deadline > 0) {
                    throw new SocketTimeoutException("it took more than " + RESPONSE_LIMIT.toSeconds() + " s");
                }
                return super.read(to, offset, length);
            }
        };
    }
}
