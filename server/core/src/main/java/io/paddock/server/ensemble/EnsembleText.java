package io.paddock.server.ensemble;

import io.paddock.common.wire.MalformedRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A configuration as text, the form in which notifications, NEWLEADER and {@code /zookeeper/config} carry it: a line per
 * peer, the groups and weights if there are any, and the version in hexadecimal (specification, quorum protocol 3.2).
 */
public final class EnsembleText {

    private static final String SERVER = "server.";
    private static final String GROUP = "group";
    private static final String WEIGHT = "weight";
    private static final String VERSION = "version";
    private static final String PROPOSED = "#proposed ";

    private EnsembleText() {}

    public static String write(Ensemble ensemble) {
        List<String> lines = new ArrayList<>(linesWithoutVersion(ensemble));
        lines.add(VERSION + "=" + Long.toHexString(ensemble.version()));
        return String.join("\n", lines);
    }

    /** Returns the lines of the servers, the groups and the weights. */
    public static List<String> linesWithoutVersion(Ensemble ensemble) {
        List<String> lines = new ArrayList<>();
        ensemble.peers().forEach(peer -> lines.add(SERVER + peer.sid() + "=" + line(peer)));
        for (Group group : ensemble.groups()) {
            String sids = group.sids().stream().map(String::valueOf).collect(Collectors.joining(":"));
            lines.add(GROUP + "." + group.number() + "=" + sids);
        }
        ensemble.weights().forEach((sid, weight) -> lines.add(WEIGHT + "." + sid + "=" + weight));
        return lines;
    }

    /** The same, and behind it those that are proposed, if there are any, as comments that other readers pass over. */
    public static String write(Ensemble current, Ensemble proposed) {
        return proposed.version() <= current.version()
                ? write(current)
                : write(current)
                        + write(proposed)
                                .lines()
                                .map(line -> "\n" + PROPOSED + line)
                                .collect(Collectors.joining());
    }

    /** Those that such a text says to be proposed; null if there are none. Throws {@link MalformedRecord}. */
    public static Ensemble proposed(String text) {
        String lines = text.lines()
                .filter(line -> line.startsWith(PROPOSED))
                .map(line -> line.substring(PROPOSED.length()))
                .collect(Collectors.joining("\n"));
        return lines.isEmpty() ? null : read(lines);
    }

    /** One peer, as it stands behind {@code server.N=}: the role once, behind all addresses. */
    public static String line(Peer peer) {
        String role = peer.voter() ? "participant" : "observer";
        String addresses = peer.addresses().stream()
                .sorted(Comparator.comparing(Peer.Address::host))
                .map(at -> bracketed(at.host()) + ":" + at.quorumPort() + ":" + at.electionPort())
                .collect(Collectors.joining("|", "", ":" + role));
        return peer.secureClient() == null
                ? addresses + behindSemicolon(peer.client())
                : addresses
                        + (peer.client() == null ? ";" : behindSemicolon(peer.client()))
                        + behindSemicolon(peer.secureClient());
    }

    private static String behindSemicolon(Peer.ClientAddress client) {
        return client == null ? "" : ";" + bracketed(client.host()) + ":" + client.port();
    }

    /**
     * Reads a configuration whose lines may stand in any order.
     *
     * @throws MalformedRecord if the text is none
     */
    public static Ensemble read(String text) {
        List<Peer> peers = new ArrayList<>();
        TreeMap<Long, List<Long>> groups = new TreeMap<>();
        TreeMap<Long, Long> weights = new TreeMap<>();
        long version = 0;
        for (String raw : text.split("\r\n|[\r\n]")) {
            String line = raw.strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            int equals = line.indexOf('=');
            if (equals < 0) {
                throw new MalformedRecord("a line of a configuration has no '=': " + line);
            }
            String key = line.substring(0, equals).strip();
            String value = line.substring(equals + 1).strip();
            if (key.startsWith(SERVER)) {
                peers.add(peer(number(key.substring(SERVER.length()), line), value));
            } else if (key.startsWith(GROUP)) {
                List<Long> sids = new ArrayList<>();
                for (String sid : value.split(":")) {
                    sids.add(number(sid, line));
                }
                groups.put(number(behindDot(key), line), sids);
            } else if (key.startsWith(WEIGHT)) {
                weights.put(number(behindDot(key), line), number(value, line));
            } else if (key.equals(VERSION)) {
                version = hexadecimal(value, line);
            } else {
                throw new MalformedRecord("a configuration holds the unknown key " + key);
            }
        }
        return ensemble(version, peers, groups, weights);
    }

    private static Ensemble ensemble(
            long version, List<Peer> peers, TreeMap<Long, List<Long>> groups, TreeMap<Long, Long> weights) {
        if (groups.isEmpty() && weights.isEmpty()) {
            return Ensemble.majority(version, peers);
        }
        List<Group> list = new ArrayList<>();
        groups.forEach((number, sids) -> list.add(new Group(number, sids)));
        try {
            return Ensemble.grouped(version, peers, list, weights);
        } catch (IllegalArgumentException e) {
            throw new MalformedRecord(e.getMessage());
        }
    }

    /** Reads what stands behind {@code server.N=}. */
    public static Peer peer(long sid, String value) {
        try {
            return PeerLine.parse(sid, value);
        } catch (InvalidMembers e) {
            throw malformed(value + ": " + e.withExpected());
        }
    }

    private static String bracketed(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }

    private static String behindDot(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private static long number(String text, String line) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw malformed(line);
        }
    }

    private static long hexadecimal(String text, String line) {
        try {
            return Long.parseLong(text, 16);
        } catch (NumberFormatException e) {
            throw malformed(line);
        }
    }

    private static MalformedRecord malformed(String text) {
        return new MalformedRecord("invalid configuration line: " + text);
    }
}
