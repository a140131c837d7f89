package io.paddock.tests.server.console;

import io.paddock.server.admin.Version;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/** A port that answers four-letter commands and GET requests with fixed texts, and records what it receives. */
final class FakeMember implements AutoCloseable {

    static final String GET = "GET ";

    private static final String SRVR = """
            Zookeeper version: %s, built on 2025-01-01 00:00 UTC
            Latency min/avg/max: 0/777.0/900
            Received: 1203
            Sent: 1210
            Connections: 4
            Outstanding: 0
            Zxid: 0x100000001
            Mode: observer
            Node count: 11
            """;

    private final ServerSocket listener;
    private final Map<String, String> responses;
    private final List<String> received = new CopyOnWriteArrayList<>();

    /** @param responses by the first four bytes of a request */
    FakeMember(ServerSocketFactory sockets, int port, Map<String, String> responses) throws IOException {
        this.listener = sockets.createServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.responses = responses;
        new Thread(this::serve, "fake-member").start();
    }

    static FakeMember zooKeeper(int port) throws IOException {
        return new FakeMember(
                ServerSocketFactory.getDefault(), port, Map.of("srvr", SRVR.formatted("3.8.4-" + "9".repeat(40))));
    }

    /** @param facts the last lines of the response to {@code peer} */
    static FakeMember paddock(int port, String facts) throws IOException {
        return new FakeMember(
                ServerSocketFactory.getDefault(),
                port,
                Map.of("srvr", SRVR.formatted("3.9.5-" + Version.revision()), "peer", "Epoch: 1\n" + facts));
    }

    /** Each four-letter command, and the head of each HTTP request. */
    List<String> received() {
        return received;
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                InputStream in = socket.getInputStream();
                String start = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
                StringBuilder request = new StringBuilder(start);
                for (int next; start.equals(GET) && request.indexOf("\r\n\r\n") < 0 && (next = in.read()) >= 0; ) {
                    request.append((char) next);
                }
                if (!start.isEmpty()) {
                    received.add(request.toString());
                }
                socket.getOutputStream().write(responses.getOrDefault(start, "").getBytes(StandardCharsets.UTF_8));
            } catch (IOException closedOrRefused) {
                // The loop ends if the listener is closed. A failed handshake has delivered nothing.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
