package io.paddock.server.admin;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.admin.EnsembleView.Progress;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a server says about itself. The tools and the console read the responses of ZooKeeper since 3.4 and of every Paddock release through this
 * class. A number is {@link #UNKNOWN} if the server has not reported it.
 *
 * @param srvr the response to that command, which both products always allow
 * @param peer the response to Paddock's {@code peer}, or to {@code conf}; may be empty
 */
public record ServerStatus(String srvr, String peer) {

    /** No server can have this ID either. */
    public static final long UNKNOWN = -1;

    private static final Pattern MEMBERSHIP =
            Pattern.compile("(?m)^(?:Membership: )?((?:server|group|weight)\\.-?\\d+=.*|version=.*)$");
    private static final Pattern LEARNER = Pattern.compile(
            "(?m)^Server (-?\\d+): (follower|observer), (?:(serves|(\\d+) transactions? behind)|(not connected)|.*)$");

    /** Returns {@link Mode#NOT_SERVING} also for a text that is no server's. */
    public Mode mode() {
        String text = find("Mode: (\\S+)", srvr);
        return Stream.of(Mode.values())
                .filter(mode -> mode.text().equals(text))
                .findFirst()
                .orElse(Mode.NOT_SERVING);
    }

    public boolean isServing() {
        return mode() != Mode.NOT_SERVING;
    }

    /** Whether a server has responded, even if it is not serving. */
    public boolean isRunning() {
        return isServing() || srvr.contains("not currently serving");
    }

    /** Returns why a Paddock server is not serving; otherwise an empty string. */
    public String reason() {
        return isServing() || !isRunning()
                ? ""
                : srvr.lines().skip(1).map(String::strip).collect(Collectors.joining(" "));
    }

    /** Send {@code peer} and {@code used} only if this is true: ZooKeeper takes an unknown command for a length. */
    public boolean isPaddock() {
        return srvr.contains(Version.revision()) || !reason().isEmpty();
    }

    /** Returns a version such as {@code 3.9.5}, or null. Paddock reports the ZooKeeper version that it matches. */
    public String version() {
        return find("Zookeeper version: (\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}).*", srvr);
    }

    /** Returns the last applied zxid. */
    public long zxid() {
        String hex = find("Zxid: 0x([0-9a-f]{1,16})", srvr);
        return hex == null ? UNKNOWN : Long.parseUnsignedLong(hex, 16);
    }

    public long nodeCount() {
        return number("Node count: ", srvr);
    }

    public long connections() {
        return number("Connections: ", srvr);
    }

    public long packetsReceived() {
        return number("Received: ", srvr);
    }

    public long id() {
        return number("(?:Id: |serverId=)", peer);
    }

    public PeerFacts facts() {
        return PeerFacts.parse(peer);
    }

    /** Returns null unless this is a Paddock server with a quorum. Only the leader reports the number of voters. */
    public EnsembleView view() {
        long leader = number("Leader: ", peer);
        if (leader == UNKNOWN) {
            return null;
        }
        long master = number("Observer master: ", peer);
        return new EnsembleView(
                number("Epoch: ", peer),
                leader,
                master == UNKNOWN ? leader : master,
                Math.max(0, number("Behind: ", peer)),
                (int) Math.max(0, number("Quorum: \\d+ of ", peer)),
                (int) Math.max(0, number("Quorum: ", peer)),
                LEARNER.matcher(peer).results().map(ServerStatus::learner).toList());
    }

    private static EnsembleView.Member learner(MatchResult line) {
        Progress progress = line.group(3) != null
                ? Progress.SERVES
                : line.group(5) != null ? Progress.ABSENT : Progress.SYNCHRONIZES;
        return new EnsembleView.Member(
                number(line.group(1)), line.group(2).equals("follower"), progress, Math.max(0, number(line.group(4))));
    }

    /** Reads the members in {@code peer}, {@code conf} or a configuration. Returns null if the text lists none, or is malformed. */
    public static Ensemble membership(String text) {
        String lines =
                MEMBERSHIP.matcher(text).results().map(line -> line.group(1)).collect(Collectors.joining("\n"));
        try {
            return lines.contains("server.") ? EnsembleText.read(lines) : null;
        } catch (MalformedRecord | IllegalArgumentException e) {
            return null;
        }
    }

    /** Whether this is the response to a command that {@code 4lw.commands.whitelist} omits. */
    public static boolean isNotAllowed(String response) {
        return response.contains("not in the whitelist");
    }

    /** Reads a whole number in the response to {@code mntr}. */
    public static long metric(String name, String mntr) {
        return number("zk_" + name + "\t", mntr);
    }

    /** Returns {@link #UNKNOWN} for null, and for any other text that is no 64-bit number. */
    public static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return UNKNOWN;
        }
    }

    private static long number(String label, String text) {
        return number(find(label + "(-?\\d+)(?: .*)?", text));
    }

    private static String find(String line, String text) {
        Matcher matcher = Pattern.compile("(?m)^" + line + "$").matcher(text);
        return matcher.find() ? matcher.group(1) : null;
    }
}
