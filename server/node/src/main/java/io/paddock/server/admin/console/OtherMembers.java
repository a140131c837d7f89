package io.paddock.server.admin.console;

import io.paddock.server.admin.ServerView;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * How the other members are, by the word {@code srvr}, which every server answers to everybody on its client port, those of Apache's
 * too. Asked on a thread of its own, and only while somebody wants to know.
 */
final class OtherMembers {

    private static final int CONNECT_MS_MAX = 500;
    private static final int ANSWER_MS_MAX = 2_000;
    private static final int ANSWER_BYTES_MAX = 4096;
    private static final int IDLE_SECONDS = 10;

    private static final Pattern LINES = Pattern.compile(
            "Latency min/avg/max: [^/]*/([0-9.]+)/.*?Received: (\\d+).*?Zxid: 0x([0-9a-f]+).*?Mode: (\\S+)",
            Pattern.DOTALL);

    /**
     * What a member has said.
     *
     * @param latencyMs of all requests since its start
     * @param received packets since then
     * @param atMs wall clock
     */
    record Said(String mode, long zxid, long received, double latencyMs, long atMs) {}

    private final ServerConfig config;
    private final ServerView server;
    private final Map<Long, Said> latest = new ConcurrentHashMap<>();
    private final Set<Long> down = ConcurrentHashMap.newKeySet();
    private final Supplier<SSLContext> tls;
    private final ThreadPoolExecutor asking = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> {
                Thread thread = new Thread(task, "paddock-admin-members");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardPolicy()); // The last question is still under way.

    /** @param tls the stores of this server's secure client port; null if it has none */
    OtherMembers(ServerConfig config, ServerView server, Supplier<SSLContext> tls) {
        this.tls = tls;
        this.config = config;
        this.server = server;
    }

    /** What is known, by their numbers; asks again for the next time. The thread of the port. */
    Map<Long, Said> latest() {
        asking.execute(this::askAll);
        return latest;
    }

    /** Null if it has not answered. */
    Said known(long sid) {
        return latest.get(sid);
    }

    /** Whether the last attempt found a configured client port of that server closed, or the server not serving. */
    boolean isDown(long sid) {
        return down.contains(sid);
    }

    private void askAll() {
        Ensemble ensemble = server.member().members();
        for (Peer peer : ensemble.peers()) {
            if (peer.sid() != config.serverId()) {
                ask(peer, ensemble);
            }
        }
    }

    private void ask(Peer peer, Ensemble ensemble) {
        Said said = null;
        boolean isDown = false;
        for (StatusPorts.Port port : portsOf(peer, ensemble)) {
            try (Socket socket = new Socket()) {
                isDown |= port.configured();
                socket.connect(port.address(), CONNECT_MS_MAX);
                isDown = false; // It runs, even if it does not accept this server's certificate.
                String answer = srvr(socket, port);
                said = read(answer, System.currentTimeMillis());
                isDown = answer.contains("not currently serving");
            } catch (IOException noAnswer) {
                continue;
            }
            if (said != null || isDown) {
                break;
            }
        }
        if (said == null) {
            latest.remove(peer.sid());
        } else {
            latest.put(peer.sid(), said);
        }
        if (isDown) {
            down.add(peer.sid());
        } else {
            down.remove(peer.sid());
        }
    }

    private List<StatusPorts.Port> portsOf(Peer peer, Ensemble ensemble) {
        try {
            return new StatusPorts(config.listen()).of(peer, ensemble);
        } catch (SocketException noInterfaces) {
            return List.of();
        }
    }

    private String srvr(Socket connected, StatusPorts.Port port) throws IOException {
        if (port.tls() && (tls == null || tls.get() == null)) {
            return "";
        }
        connected.setSoTimeout(ANSWER_MS_MAX);
        InetSocketAddress address = port.address();
        try (Socket socket = port.tls()
                ? tls.get().getSocketFactory().createSocket(connected, address.getHostString(), address.getPort(), true)
                : connected) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(ANSWER_BYTES_MAX), StandardCharsets.US_ASCII);
        }
    }

    static Said read(String answer, long atMs) {
        Matcher lines = LINES.matcher(answer);
        return lines.find()
                ? new Said(
                        lines.group(4),
                        Long.parseUnsignedLong(lines.group(3), 16),
                        Long.parseLong(lines.group(2)),
                        Double.parseDouble(lines.group(1)),
                        atMs)
                : null;
    }
}
