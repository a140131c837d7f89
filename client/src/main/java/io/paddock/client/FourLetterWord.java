package io.paddock.client;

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

/**
 * Asks a server a four-letter word, on its ordinary client port (operations, section 9.1). The scripts run it as a
 * program. May be used by any thread; each question has a connection of its own.
 */
public final class FourLetterWord {

    /** How long {@link #ask(String, int, String)} waits in all. */
    public static final Duration LIMIT = Duration.ofSeconds(5);

    private static final String USAGE = "Usage: FourLetterWord host port word [secure(optional)]";
    private static final int PORT_MAX = 65535;

    private FourLetterWord() {}

    /** As {@link #ask(String, int, String, Duration)}, within {@link #LIMIT}. */
    public static String ask(String host, int port, String word) throws IOException {
        return ask(host, port, word, LIMIT);
    }

    /**
     * The answer as text; empty if the server closed the connection without one, which is how it treats what it does not
     * know.
     *
     * @param host a name or an address; an IPv6 address with or without brackets
     * @param port 1 to 65535
     * @param word four ASCII letters
     * @param limit for connecting and the whole answer together
     * @throws IOException if there is no connection or no end of the answer within the limit; the message is a sentence
     *     that names host and port
     */
    public static String ask(String host, int port, String word, Duration limit) throws IOException {
        return ask(host, port, word, limit, null);
    }

    /**
     * As {@link #ask(String, int, String, Duration)}, over TLS. That the certificate is for this host is not checked: the
     * question is mostly asked of {@code localhost}, and the answer is no secret.
     */
    public static String ask(String host, int port, String word, Duration limit, SSLContext tls) throws IOException {
        String name = withoutBrackets(host);
        String place = name.indexOf(':') < 0 ? name + ":" + port : "[" + name + "]:" + port;
        long end = System.nanoTime() + limit.toNanos();
        Socket socket = new Socket();
        try (socket) {
            InetSocketAddress address = new InetSocketAddress(name, port);
            if (address.isUnresolved()) {
                throw new UnknownHostException("DNS lookup of " + name + " failed.");
            }
            socket.connect(address, leftMs(end));
            socket.setSoTimeout(leftMs(end));
            return tls == null
                    ? converse(socket, word, end)
                    : converse(tls.getSocketFactory().createSocket(socket, name, port, true), word, end);
        } catch (SocketTimeoutException e) {
            String message = "No answer from " + place + " within " + limit.toMillis() + " ms.";
            throw socket.isConnected() ? new IOException(message, e) : new ConnectFailure(message, e);
        } catch (UnknownHostException e) {
            throw e;
        } catch (SSLException e) {
            throw new IOException("TLS connection to " + place + " failed: " + TlsFailure.explanation(e, "server"), e);
        } catch (IOException e) {
            if (!socket.isConnected()) {
                throw new ConnectFailure("Cannot connect to " + place + ": " + e.getMessage(), e);
            }
            // A server that rejects the certificate closes at once. The next write then fails before its alert is read.
            String hint = tls != null
                    ? ". The server may be at its connection limit, or may require a client certificate from a CA that it trusts; check zookeeper.ssl.keyStore.location"
                    : "";
            throw new IOException("The connection to " + place + " broke: " + e.getMessage() + hint, e);
        }
    }

    /**
     * As {@link #ask(String, int, String, Duration, SSLContext)} within {@link #LIMIT}, with the stores that the system
     * properties {@code zookeeper.ssl.*} name.
     */
    public static String askOverTls(String host, int port, String word) throws IOException {
        Tls stores = Tls.ofProperties(System.getProperties()).withoutNameCheck();
        return ask(host, port, word, LIMIT, stores.context().sslContext());
    }

    private static String converse(Socket socket, String word, long end) throws IOException {
        socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        InputStream in = socket.getInputStream();
        StringBuilder answer = new StringBuilder();
        byte[] part = new byte[8192];
        for (; ; ) {
            // An answer that drips in must not take longer than one that comes at once.
            socket.setSoTimeout(leftMs(end));
            int length = in.read(part);
            if (length < 0) {
                return answer.toString();
            }
            answer.append(new String(part, 0, length, StandardCharsets.ISO_8859_1));
            if (answer.length() > 1 && TlsFailure.isAlert(answer.charAt(0), answer.charAt(1))) {
                throw new TlsRequired(
                        "this port requires TLS, and the command was sent in plaintext. Pass true as the argument"
                                + " \"secure\", and set the zookeeper.ssl.* stores");
            }
        }
    }

    /** At least 1, because 0 means no limit to a socket. */
    private static int leftMs(long end) throws SocketTimeoutException {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (leftMs <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) Math.min(leftMs, Integer.MAX_VALUE);
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * {@code host port word [secure]}: prints the answer. With {@code true} as the last one it speaks TLS, with the stores
     * that {@code zookeeper.ssl.*} names. Exit codes: 0 answered, if only with nothing; 1 not reached; 2
     * wrong arguments.
     */
    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    private static int run(String[] arguments) {
        if (arguments.length < 3 || arguments.length > 4) {
            System.err.println(USAGE);
            return 2;
        }
        int port = port(arguments[1]);
        if (port < 0) {
            System.err.println(arguments[1] + " is not a port: expected a number from 1 to " + PORT_MAX + ".");
            return 2;
        }
        if (arguments[2].length() != 4) {
            System.err.println(arguments[2] + " is not a four-letter command.");
            return 2;
        }
        try {
            boolean secure = arguments.length == 4 && Boolean.parseBoolean(arguments[3]);
            System.out.print(
                    secure ? askOverTls(arguments[0], port, arguments[2]) : ask(arguments[0], port, arguments[2]));
            System.out.flush();
            return 0;
        } catch (IOException e) {
            System.err.println(e.getMessage());
            return 1;
        }
    }

    /** -1 if it is none. */
    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            return port >= 1 && port <= PORT_MAX ? port : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
