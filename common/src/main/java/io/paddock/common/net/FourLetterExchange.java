package io.paddock.common.net;

import io.paddock.common.ConnectFailure;
import io.paddock.common.tls.TlsFailure;
import io.paddock.common.tls.TlsRequired;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Sends one four-letter command on a new connection. Thread-safe. */
public final class FourLetterExchange {

    private FourLetterExchange() {}

    /**
     * Returns the response, which is empty if the server has closed the connection without one.
     *
     * @param limit the total time for connecting and for reading the whole response
     * @param tls null for plaintext
     * @param bytesMax reading stops once the response is this long
     * @throws IOException with a message that names the host and the port
     */
    public static String run(String host, int port, String command, Duration limit, SSLContext tls, int bytesMax)
            throws IOException {
        return run(host, port, command, limit, limit, tls, bytesMax);
    }

    /** Like the method above, but connecting may take only {@code connectLimit}, which is part of {@code limit}. */
    public static String run(
            String host, int port, String command, Duration connectLimit, Duration limit, SSLContext tls, int bytesMax)
            throws IOException {
        String name = withoutBrackets(host);
        String hostAndPort = name.indexOf(':') < 0 ? name + ":" + port : "[" + name + "]:" + port;
        long startNanos = System.nanoTime();
        long deadlineNanos = startNanos + limit.toNanos();
        Socket socket = new Socket();
        try (socket) {
            InetSocketAddress address = new InetSocketAddress(name, port);
            if (address.isUnresolved()) {
                throw new UnknownHostException("DNS lookup of " + name + " failed.");
            }
            socket.connect(address, remainingMs(startNanos + connectLimit.toNanos()));
            socket.setSoTimeout(remainingMs(deadlineNanos));
            return tls == null
                    ? exchange(socket, command, deadlineNanos, bytesMax)
                    : exchange(
                            tls.getSocketFactory().createSocket(socket, name, port, true),
                            command,
                            deadlineNanos,
                            bytesMax);
        } catch (SocketTimeoutException e) {
            Duration waited = socket.isConnected() ? limit : connectLimit;
            String message = "No answer from " + hostAndPort + " within " + waited.toMillis() + " ms.";
            throw socket.isConnected() ? new IOException(message, e) : new ConnectFailure(message, e);
        } catch (UnknownHostException e) {
            throw e;
        } catch (SSLException e) {
            throw new IOException(
                    "TLS connection to " + hostAndPort + " failed: " + TlsFailure.explanation(e, "server"), e);
        } catch (IOException e) {
            if (!socket.isConnected()) {
                throw new ConnectFailure("Cannot connect to " + hostAndPort + ": " + e.getMessage(), e);
            }
            // A server that rejects the certificate closes the connection at once. The next write then fails before the
            // client reads the TLS alert.
            String hint = tls != null
                    ? ". The server may be at its connection limit, or may require a client certificate from a CA that it trusts; check zookeeper.ssl.keyStore.location"
                    : "";
            throw new IOException("The connection to " + hostAndPort + " broke: " + e.getMessage() + hint, e);
        }
    }

    private static String exchange(Socket socket, String command, long deadlineNanos, int bytesMax) throws IOException {
        socket.getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        InputStream in = socket.getInputStream();
        StringBuilder response = new StringBuilder();
        byte[] part = new byte[8192];
        while (response.length() < bytesMax) {
            // The deadline covers the whole response, even if it arrives in many small parts.
            socket.setSoTimeout(remainingMs(deadlineNanos));
            int length = in.read(part);
            if (length < 0) {
                return response.toString();
            }
            response.append(new String(part, 0, length, StandardCharsets.ISO_8859_1));
            if (response.length() > 1 && TlsFailure.isAlert(response.charAt(0), response.charAt(1))) {
                throw new TlsRequired(
                        "this port requires TLS, and the command was sent in plaintext. Pass true as the argument"
                                + " \"secure\", and set the zookeeper.ssl.* stores");
            }
        }
        return response.toString();
    }

    /** Returns the time in ms until the deadline. The result is at least 1, because a socket treats 0 as no timeout. */
    private static int remainingMs(long deadlineNanos) throws SocketTimeoutException {
        long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (remainingMs <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) Math.min(remainingMs, Integer.MAX_VALUE);
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
