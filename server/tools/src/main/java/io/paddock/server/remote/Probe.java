package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.client.FourLetterWord;
import io.paddock.server.admin.status.StatusParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Sends four-letter commands to client ports. Thread-safe.
 *
 * @param tls null for plaintext
 */
public record Probe(SSLContext tls) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** Sends one command on a new connection, and returns the response. */
    public interface Exchange {
        String run() throws IOException;
    }

    /** Asks each server for {@code srvr}, all at once, so that servers that are down cost one timeout together. */
    public List<Status> statusOf(List<Server> servers) {
        List<CompletableFuture<Status>> responses = servers.stream()
                .map(server -> CompletableFuture.supplyAsync(
                        () -> statusOf(server), task -> new Thread(task, "paddock-doctor-probe").start()))
                .toList();
        return responses.stream().map(CompletableFuture::join).toList();
    }

    public Status statusOf(Server server) {
        try {
            return Status.of(server, ask(server, "srvr"));
        } catch (IOException e) {
            return Status.failed(server, e);
        }
    }

    /** Returns the response. The message of the exception is a sentence for the report. */
    public String ask(Server server, String command) throws IOException {
        String response = retryIfClosed(() -> FourLetterWord.ask(server.host(), server.port(), command, TIMEOUT, tls));
        if (StatusParser.isNotAllowed(response)) {
            throw new NotAllowed(command);
        }
        return response;
    }

    /** Asks once more if the connection ends without a response. A server may close its connections when its role changes. */
    public static String retryIfClosed(Exchange exchange) throws IOException {
        try {
            String response = exchange.run();
            if (!response.isEmpty()) {
                return response;
            }
        } catch (IOException e) {
            // A reset has no class of its own. The subclasses are failures to connect.
            if (e.getCause() == null || e.getCause().getClass() != SocketException.class) {
                throw e;
            }
        }
        return exchange.run();
    }

    /** Returns an empty string if the server does not respond, or does not allow the command. */
    public String askIfAllowed(Server server, String command) {
        try {
            return ask(server, command);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the certificate chain that the server presents. Only for a probe with TLS. */
    public List<X509Certificate> certificates(Server server) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), (int) TIMEOUT.toMillis());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            try (SSLSocket secure =
                    (SSLSocket) tls.getSocketFactory().createSocket(socket, server.host(), server.port(), true)) {
                secure.startHandshake();
                return Arrays.stream(secure.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toList();
            }
        }
    }

    /** Returns what helps after {@link #ask} has failed. */
    public static String remedy(String command, IOException failure) {
        return failure instanceof NotAllowed
                ? "Add " + command + " to 4lw.commands.whitelist in the server's zoo.cfg, and restart it."
                : "Check the server's load and its log, and run the check again.";
    }

    private static final class NotAllowed extends IOException {
        NotAllowed(String command) {
            super("The server does not allow the command " + command + ".");
        }
    }
}
