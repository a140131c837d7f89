package io.paddock.server.admin;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.admin.EnsembleView.Progress;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.space.SizeText;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.wire.HistoryEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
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

    private static final Pattern RESOURCE = Pattern.compile(
            "(?m)^([A-Z][A-Za-z ]{1,40}): (-?[\\d.]{1,20} \\w{1,5})(?: of [\\d.]{1,20} \\w{1,5} \\((\\d{1,9})%\\))?.*$");

    /** A line of {@code used}, with a size such as {@code 1.5 MB}. A number is null without a limit, or if the release does not report it. */
    public record Resource(
            String name, String line, String size, Long percent, Long bytes, Long limitBytes, boolean isLow) {
        public boolean isTree() {
            return name.equals("Tree");
        }

        public boolean isHeap() {
            return name.startsWith("Heap");
        }

        public boolean isDisk() {
            return name.startsWith("Disk");
        }
    }

    /** The use of memory and disks. The restriction is the server's sentence on writes that fail for lack of space, or null. */
    public record Space(List<Resource> resources, String restriction) {
        public static final Space NONE = new Space(List.of(), null);

        public static Space ofUsed(String used) {
            Iterator<String> exact = List.of(
                            String.valueOf(find("Bytes: (.*)", used)).split("[ :]", -1))
                    .iterator();
            List<Resource> resources = new ArrayList<>();
            for (MatchResult row : RESOURCE.matcher(used).results().limit(10).toList()) {
                Long bytes = exact.hasNext() ? amount(exact.next()) : null;
                Long limit = exact.hasNext() ? amount(exact.next()) : null;
                boolean isLow = used.contains("\nLow: " + row.group(1) + "\n");
                resources.add(new Resource(
                        row.group(1), row.group(), row.group(2), amount(row.group(3)), bytes, limit, isLow));
            }
            return new Space(resources, find("(Out of .*)", used));
        }

        /** {@code mntr} has only the size of the paths and the data. */
        public static Space ofMetrics(String mntr) {
            long bytes = metric("approximate_data_size", mntr);
            Resource tree = new Resource("Tree", "", SizeText.of(bytes), null, bytes, null, false);
            return bytes < 0 ? NONE : new Space(List.of(tree), null);
        }

        public Resource tree() {
            return fullest(Resource::isTree);
        }

        public Resource disk() {
            return fullest(Resource::isDisk);
        }

        /** Whether a disk of any server causes the restriction, rather than the tree's limit. */
        public boolean isRestrictedByDisk() {
            Long percent = tree().percent();
            return restriction.contains("disk") || percent == null || percent < 100 * SpaceReport.WARN_SHARE;
        }

        private Resource fullest(Predicate<Resource> kind) {
            return resources.stream()
                    .filter(kind)
                    .max(Comparator.comparing(each -> Objects.requireNonNullElse(each.percent(), 0L)))
                    .orElse(new Resource("", "", null, null, null, null, false));
        }

        private static Long amount(String text) {
            return number(text) < 0 ? null : number(text);
        }
    }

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

    public long observerLagMs() {
        return number("Observer lag: ", peer);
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

    /** Returns null for a standalone server, ZooKeeper, and Paddock up to 1.0.0. */
    public HistoryReport history() {
        String hex = find("Last logged zxid: 0x([0-9a-f]{1,16})", peer);
        return hex == null
                ? null
                : new HistoryReport(
                        new HistoryEnd(number("Current epoch: ", peer), Long.parseUnsignedLong(hex, 16)),
                        number("Highest epoch: ", peer),
                        number("Recovered epoch: ", peer));
    }

    /** Whether the server leads an ensemble, or is in sync with a leader. */
    public boolean hasLeader() {
        return mode() == Mode.LEADER || mode() == Mode.FOLLOWER || mode() == Mode.OBSERVER;
    }

    /** Returns the epoch of the last {@code paddock recover} that the server knows, or 0. */
    public long recoveredEpoch() {
        return Math.max(0, number("Recovered epoch: ", peer));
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

    /** Whether this error of an AdminServer says that its release lacks the command. */
    public static boolean lacksCommand(String error) {
        return String.valueOf(error).startsWith("Unknown command");
    }

    public static boolean lacksParameter(String error, String name) {
        return String.valueOf(error).contains("Unknown parameter '" + name + "'");
    }

    /** Returns the AdminServer's {@code admin.commandURL}, or null for the default. */
    public String commandPath() {
        return find("Command path: ((?:/[\\w./~-]*+)?)", peer);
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
