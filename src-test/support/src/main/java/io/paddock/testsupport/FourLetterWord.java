package io.paddock.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Asks a server one of the plain text commands (client protocol, section 2.2). */
public final class FourLetterWord {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private FourLetterWord() {}

    /** The whole answer; empty if the server closed without one. */
    public static String ask(int port, String word) throws IOException {
        return ask(port, word.getBytes(StandardCharsets.US_ASCII), LIMIT);
    }

    /** Any bytes instead of a command, and how long to wait for each part of the answer. */
    public static String ask(int port, byte[] bytes, Duration limit) throws IOException {
        return ask(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), bytes, limit);
    }

    static String ask(InetSocketAddress server, byte[] bytes, Duration limit) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) limit.toMillis());
            socket.connect(server, (int) limit.toMillis());
            socket.getOutputStream().write(bytes);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns a whole number from {@code mntr}. The name includes {@code zk_}. */
    public static long metric(int port, String name) throws IOException {
        return Long.parseLong(valueAfter(name + "\t", ask(port, "mntr")));
    }

    /** Returns the value of a line of {@code srvr}, such as {@code Connections}. */
    public static String srvr(int port, String label) throws IOException {
        return valueAfter(label + ": ", ask(port, "srvr"));
    }

    public static long zxid(int port) throws IOException {
        return Long.decode(srvr(port, "Zxid"));
    }

    private static String valueAfter(String prefix, String response) {
        return response.lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no line starts with '" + prefix + "' in:\n" + response))
                .substring(prefix.length());
    }
}
