package io.paddock.server.admin;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last lines of the response to {@code peer}, a Paddock four-letter command in which a server describes itself. The web console and the
 * tools read these lines from other servers.
 *
 * @param release see {@link Version#paddock}; null if the server has not responded to {@code peer}
 * @param admin null if the server has no AdminServer
 * @param adminRequests null if the client port does not accept AdminServer commands ({@link AdminRequest})
 * @param requests the number of requests completed since startup; -1 if it is not reported
 * @param micros the sum of the latencies of these requests, in microseconds
 * @param missingFile the name of a deleted file that the server needs for its next start; null if there is none
 */
public record PeerFacts(
        String release,
        Admin admin,
        AdminRequests adminRequests,
        long requests,
        long micros,
        boolean drained,
        String missingFile) {

    public PeerFacts(
            String release, Admin admin, AdminRequests adminRequests, long requests, long micros, boolean drained) {
        this(release, admin, adminRequests, requests, micros, drained, null);
    }

    /**
     * Where an AdminServer listens.
     *
     * @param https true if it accepts TLS, and possibly plain HTTP too
     * @param loopbackOnly true if other machines cannot reach it
     */
    public record Admin(boolean https, int port, boolean loopbackOnly) {}

    /**
     * How to send admin requests to the client port.
     *
     * @param instance a random name that identifies this server until it restarts
     * @param tlsPort the client port that accepts TLS, or 0
     */
    public record AdminRequests(String instance, int tlsPort) {}

    private static final Pattern ADMIN_REQUESTS =
            Pattern.compile("(?m)^Admin requests: instance (\\w{1,32}), TLS port (\\d{1,5})$");
    private static final Pattern RELEASE = Pattern.compile("(?m)^Release: ([\\w.+-]{1,64})$");
    private static final Pattern ADMIN =
            Pattern.compile("(?m)^AdminServer: (https?) port (\\d{1,5})(, loopback only)?$");
    private static final Pattern REQUESTS = Pattern.compile("(?m)^Requests: (\\d{1,18}) in (\\d{1,18}) us$");
    private static final Pattern MISSING_FILE = Pattern.compile("(?m)^Missing file: ([\\w.-]{1,255})$");
    private static final int PORT_MAX = 65_535;

    /** Parses a response to {@code peer}, and ignores unknown lines. */
    public static PeerFacts parse(String response) {
        Matcher release = RELEASE.matcher(response);
        Matcher admin = ADMIN.matcher(response);
        Matcher requests = REQUESTS.matcher(response);
        Matcher adminRequestsLine = ADMIN_REQUESTS.matcher(response);
        Matcher missing = MISSING_FILE.matcher(response);
        boolean counted = requests.find();
        return new PeerFacts(
                release.find() ? release.group(1) : null,
                admin.find() && Integer.parseInt(admin.group(2)) <= PORT_MAX
                        ? new Admin(
                                admin.group(1).equals("https"),
                                Integer.parseInt(admin.group(2)),
                                admin.group(3) != null)
                        : null,
                adminRequestsLine.find() && Integer.parseInt(adminRequestsLine.group(2)) <= PORT_MAX
                        ? new AdminRequests(adminRequestsLine.group(1), Integer.parseInt(adminRequestsLine.group(2)))
                        : null,
                counted ? Long.parseLong(requests.group(1)) : -1,
                counted ? Long.parseLong(requests.group(2)) : 0,
                response.lines().anyMatch(FourLetterWords.DRAINED::equals),
                missing.find() ? missing.group(1) : null);
    }

    /** Returns what an operator must do about the {@link #missingFile}. */
    public String missingFileRemedy() {
        return missingFile.matches("(log|snapshot)\\.[0-9a-f]+(\\.\\w+)?")
                ? "Keep it running until a snapshot has replaced that file. See docs/concepts/durability.md#purge-scripts."
                : "Put that file back before a restart. The server's log has its path.";
    }

    /** Formats the lines. */
    String text() {
        StringBuilder text = new StringBuilder("Release: " + release + "\n");
        if (admin != null) {
            text.append("AdminServer: " + (admin.https ? "https" : "http") + " port " + admin.port)
                    .append(admin.loopbackOnly ? ", loopback only\n" : "\n");
        }
        if (adminRequests != null) {
            text.append("Admin requests: instance " + adminRequests.instance + ", TLS port " + adminRequests.tlsPort
                    + "\n");
        }
        if (requests >= 0) {
            text.append("Requests: " + requests + " in " + micros + " us\n");
        }
        if (missingFile != null) {
            text.append("Missing file: " + missingFile.replaceAll("[^\\w.-]", "_") + "\n");
        }
        return text.append(drained ? FourLetterWords.DRAINED + "\n" : "").toString();
    }
}
