package io.paddock.server.command.local;

import io.paddock.client.FourLetterWord;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.remote.Probe;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.IOException;
import java.util.List;

/**
 * A server's state as {@code zkServer.sh status} prints it. {@code srvr}, {@code peer} and {@code used} are the responses to these
 * four-letter commands, and may be empty.
 *
 * @param failure null if the server responded
 */
public record ScriptStatus(ServerStatus server, String srvr, String peer, String used, IOException failure) {

    private static final int PORT_MAX = 65535;

    public static ScriptStatus ask(ConfigQuery config) {
        try {
            String srvr = send(config, "srvr").stripTrailing();
            ServerStatus status = StatusParser.srvr(srvr);
            boolean hasDetails = status.isServing() && status.isPaddock();
            String peer = hasDetails && status.mode() != Mode.STANDALONE ? sendOptional(config, "peer") : "";
            String used = hasDetails ? sendOptional(config, "used") : "";
            return new ScriptStatus(status.withPeer(StatusParser.peer(peer)), srvr, peer, used, null);
        } catch (IOException e) {
            return new ScriptStatus(ServerStatus.NONE, "", "", "", e);
        }
    }

    private static String send(ConfigQuery config, String command) throws IOException {
        int port = config.port().matches("\\+?[0-9]{1,9}") ? Integer.parseInt(config.port()) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw new IOException(config.port() + " is not a port: expected a number from 1 to " + PORT_MAX + ".");
        }
        return Probe.retryIfClosed(() -> config.isSecure()
                ? FourLetterWord.askOverTls(config.address(), port, command)
                : FourLetterWord.ask(config.address(), port, command));
    }

    /** Returns an empty string on failure. */
    private static String sendOptional(ConfigQuery config, String command) {
        try {
            return send(config, command);
        } catch (IOException e) {
            return ""; // The mode is known, so the command still succeeds.
        }
    }

    /** Returns the result line that scripts parse. */
    public String result() {
        return server.isServing()
                ? "Mode: " + server.mode().text()
                : "Error contacting service. It is probably not running.";
    }

    /** Returns the server's view of its ensemble, or the reason why it is not serving. */
    public List<String> details() {
        if (failure != null) {
            return List.of(failure.getMessage());
        } else if (server.isServing()) {
            return lines(peer, "(Epoch|Leader|Behind|Quorum|Server -?[0-9]+):.*");
        } else if (srvr.isEmpty()) {
            return List.of("A process listens on that port but does not answer four-letter words.");
        }
        String hint = server.isRunning() ? "\nIt is starting or stopping, or has no quorum." : "";
        return lines("A process listens on that port but does not serve: " + srvr + hint, "(?s).*");
    }

    List<String> usage() {
        return lines(used, "(Tree|Watches|Heap|Disk|Out of)[ A-Za-z]*: .*");
    }

    /**
     * Returns the matching lines with role names reworded. Scripts search the output for "leader", "follower" or "observer", and must find
     * only the mode of this server.
     */
    private static List<String> lines(String text, String pattern) {
        return text.lines()
                .filter(line -> line.matches(pattern))
                .map(line -> line.replaceFirst("^Leader:", "Leading server:")
                        .replaceAll("(^| )(lead|follow|observ)er(?=[ ,;]|$)", "$1$2ing server"))
                .toList();
    }
}
