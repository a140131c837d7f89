package io.paddock.server.command.status;

import io.paddock.client.FourLetterWord;
import io.paddock.common.ScriptValues;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import javax.net.ssl.SSLException;

/**
 * Queries a server for {@code zkServer.sh status}: {@code ScriptStatus host port secure}. Prints these {@link ScriptValues}:
 *
 * <ul>
 *   <li>{@code mode}: the server's {@code Mode} line, if the server is serving
 *   <li>{@code details}: lines for the operator
 *   <li>{@code failure}: {@code tls}, {@code broken} or {@code connection}, if no response arrived
 * </ul>
 */
public final class ScriptStatus {

    private static final int PORT_MAX = 65535;

    private ScriptStatus() {}

    public static void main(String[] arguments) {
        String host = arguments[0];
        boolean secure = Boolean.parseBoolean(arguments[2]);
        try {
            int port = port(arguments[1]);
            String response = ask(host, port, "srvr", secure).stripTrailing();
            ServerStatus status = new ServerStatus(response, "");
            String mode = status.isServing() ? "Mode: " + status.mode().text() + "\n" : "";
            ScriptValues.print("mode", mode);
            if (mode.isEmpty()) {
                printDetails(whyNotServing(status));
            } else if (status.isPaddock()) {
                String ensemble = status.mode() == Mode.STANDALONE
                        ? ""
                        : details(host, port, "peer", secure, "(Epoch|Leader|Behind|Quorum|Server [0-9]+):.*");
                printDetails(ensemble
                        + details(host, port, "used", secure, "(Tree|Watches|Heap|Disk|Out of)[ A-Za-z]*: .*"));
            }
        } catch (IOException e) {
            boolean broke = e.getCause() instanceof SocketException && !(e.getCause() instanceof ConnectException);
            ScriptValues.print(
                    "failure", e.getCause() instanceof SSLException ? "tls" : broke ? "broken" : "connection");
            printDetails(e.getMessage() + "\n");
        }
    }

    private static int port(String text) throws IOException {
        int port = text.matches("\\+?[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw new IOException(text + " is not a port: expected a number from 1 to " + PORT_MAX + ".");
        }
        return port;
    }

    private static String ask(String host, int port, String command, boolean secure) throws IOException {
        return secure ? FourLetterWord.askOverTls(host, port, command) : FourLetterWord.ask(host, port, command);
    }

    private static String whyNotServing(ServerStatus status) {
        String response = status.srvr();
        if (response.isEmpty()) {
            return "A process listens on that port but does not answer four-letter words.\n";
        }
        String hint = status.isRunning() ? "It is starting or stopping, or has no quorum.\n" : "";
        return "A process listens on that port but does not serve: " + response + "\n" + hint;
    }

    /** Earlier Paddock releases may not know the command, and then send nothing. */
    private static String details(String host, int port, String command, boolean secure, String pattern) {
        try {
            return linesMatching(ask(host, port, command, secure), pattern);
        } catch (IOException e) {
            return ""; // The mode is known, so the command still succeeds.
        }
    }

    private static String linesMatching(String text, String pattern) {
        StringBuilder lines = new StringBuilder();
        for (String line : text.split("\n", -1)) {
            if (line.matches(pattern)) {
                lines.append(line).append('\n');
            }
        }
        return lines.toString();
    }

    /** Scripts search the output for "leader", "follower" or "observer", and must find only the mode of this server. */
    private static void printDetails(String text) {
        String withoutRoles = text.replaceAll("(?m)^Leader:", "Leading server:")
                .replaceAll("(?m)(^| )(lead|follow|observ)er(?=[ ,;]|$)", "$1$2ing server");
        ScriptValues.print("details", withoutRoles);
    }
}
