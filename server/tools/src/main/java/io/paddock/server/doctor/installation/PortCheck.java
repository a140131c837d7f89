package io.paddock.server.doctor.installation;

import io.paddock.server.config.BindFailure;
import io.paddock.server.config.ConfigResult.ListeningPort;
import io.paddock.server.config.ConfigResult.ListeningPort.Use;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks whether the server could bind its ports.
 *
 * <p>It binds a socket with {@code SO_REUSEADDR} and never listens. No client can connect to that socket, and on Linux a server can bind
 * the same port in the meantime.
 */
final class PortCheck {

    private PortCheck() {}

    /** If the server is running, it already holds its ports, so only its addresses are checked. */
    static void run(List<ListeningPort> ports, boolean isRunning, Report report) {
        Map<ListeningPort, String> failures = new LinkedHashMap<>();
        for (ListeningPort port : ports) {
            if (port.port() <= 0) {
                continue;
            }
            InetSocketAddress address = new InetSocketAddress(port.host(), isRunning ? 0 : port.port());
            IOException failure = tryBind(address);
            if (failure != null) {
                failures.put(port, BindFailure.explain(address, failure, port.name(), port.addressAdvice()));
            }
        }
        boolean hasElectionPort =
                ports.stream().anyMatch(port -> port.use() == Use.REDUNDANT && !failures.containsKey(port));
        failures.forEach((port, explanation) -> {
            boolean fatal = port.use() == Use.REQUIRED || (port.use() == Use.REDUNDANT && !hasElectionPort);
            int remedy = explanation.indexOf(". ");
            report.add(
                    fatal ? Severity.BLOCKER : Severity.WARNING,
                    Check.PORT,
                    port.host() + ":" + port.port(),
                    "Cannot bind " + port.name() + ": " + explanation.substring(0, remedy + 1),
                    explanation.substring(remedy + 2) + ".");
        });
    }

    static boolean isLocal(InetAddress address) {
        return tryBind(new InetSocketAddress(address, 0)) == null;
    }

    /** Returns the failure, or null. */
    private static IOException tryBind(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return null;
        } catch (IOException e) {
            return e;
        }
    }
}
