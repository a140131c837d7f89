package io.paddock.server.ensemble;

import io.paddock.common.protocol.Reconfig;
import io.paddock.common.wire.MalformedRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Computes the membership that results from a reconfig request (client protocol, section 3.8, reconfig). */
public final class MemberChange {

    /** Loopback and wildcard hosts, which refer to the local machine wherever they are used. */
    private static final Pattern LOCAL_HOSTS = Pattern.compile("localhost|127\\..*|0\\.0\\.0\\.0|[0:]+1?");

    private static final Pattern WILDCARD = Pattern.compile("0\\.0\\.0\\.0|[0:]+");
    private static final Pattern NOT_IN_HOST = Pattern.compile("[\\p{Z}\\p{C}\\\\\\[\\]]");

    private MemberChange() {}

    /**
     * Returns the configuration that results from the request, which has either a full member list or the joining and leaving servers.
     *
     * @param version the version of the new configuration
     * @throws IllegalArgumentException if the request is invalid; the message explains the problem to an operator
     */
    public static Ensemble apply(Ensemble ensemble, Reconfig request, long version, MemberRules rules) {
        Ensemble next;
        try {
            next = request.newMembers() != null ? parseFullList(request.newMembers()) : changed(ensemble, request);
        } catch (MalformedRecord e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (next.voters().size() < rules.votersMin()) {
            throw new IllegalArgumentException("only " + next.voters().size() + " of "
                    + next.peers().size() + " servers would vote; the minimum is " + rules.votersMin());
        }
        requireUniqueAddresses(next.peers());
        try {
            for (Peer peer : next.peers()) {
                // A faulty line that is already committed must not block other changes.
                if (!peer.equals(ensemble.peer(peer.sid()))) {
                    rules.checkLine(peer);
                    requireUsableListeners(peer);
                    requireUniqueClientAddress(peer, next.peers());
                }
                if (!next.groups().isEmpty()) {
                    MemberRules.checkGroups(peer, next.groups());
                }
            }
        } catch (InvalidMembers e) {
            throw new IllegalArgumentException(e.withExpected(), e);
        }
        return next.withVersion(version);
    }

    /**
     * Rejects addresses that the server could not bind, or could not parse again from its configuration file. Finds only the errors that
     * show without a DNS lookup.
     */
    private static void requireUsableListeners(Peer peer) {
        List<Listener> listeners = new ArrayList<>();
        peer.addresses().forEach(endpoint -> listeners.add(new Listener(endpoint.host(), endpoint.electionPort())));
        Stream.of(peer.client(), peer.secureClient()).filter(Objects::nonNull).forEach(endpoint -> {
            Listener client = new Listener(endpoint.host(), endpoint.port());
            if (listeners.stream().anyMatch(client::overlaps)) {
                throw new IllegalArgumentException("server " + peer.sid() + " uses port " + endpoint.port() + " twice");
            }
            listeners.add(client);
        });
        if (listeners.stream()
                .anyMatch(endpoint -> NOT_IN_HOST.matcher(endpoint.host()).find())) {
            throw new IllegalArgumentException("a host of server " + peer.sid()
                    + " contains a space, a control character, a backslash or a bracket");
        }
    }

    private record Listener(String host, int port) {
        boolean overlaps(Listener other) {
            return port == other.port
                    && port != 0
                    && (address().equalsIgnoreCase(other.address()) || isWildcard() || other.isWildcard());
        }

        private String address() {
            return host.isEmpty() || host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host;
        }

        private boolean isWildcard() {
            return WILDCARD.matcher(host).matches();
        }
    }

    /** Parses a full member list, whose entries are separated by commas or line breaks. */
    private static Ensemble parseFullList(String members) {
        return EnsembleText.read(members.replace(',', '\n'));
    }

    private static Ensemble changed(Ensemble ensemble, Reconfig request) {
        if (!ensemble.groups().isEmpty()) {
            throw new IllegalArgumentException(
                    "incremental reconfig is not possible with groups: give the full member list");
        }
        TreeMap<Long, Peer> peers = new TreeMap<>();
        ensemble.peers().forEach(peer -> peers.put(peer.sid(), peer));
        for (String sid : entries(request.leaving())) {
            peers.remove(number(sid, sid));
        }
        for (String entry : entries(request.joining())) {
            Peer peer = joining(entry);
            peers.put(peer.sid(), peer);
        }
        return Ensemble.majority(0, peers.values());
    }

    /** Parses the line of a joining server. The prefix {@code server.} before its ID is optional. */
    private static Peer joining(String entry) {
        int equals = entry.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException(
                    "\"" + entry
                            + "\" is not a valid server line; expected server.<id>=<host>:<port>:<port>[:<role>];[<host>:]<port>");
        }
        Peer peer = EnsembleText.peer(
                number(
                        entry.substring(entry.lastIndexOf('.', equals) + 1, equals)
                                .strip(),
                        entry),
                entry.substring(equals + 1).strip());
        if (peer.client() == null && peer.secureClient() == null) {
            throw new IllegalArgumentException("\"" + entry + "\" has no client port: ;<port> is missing");
        }
        return peer;
    }

    private static long number(String text, String entry) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + entry + "\" has no valid server id", e);
        }
    }

    private static List<String> entries(String list) {
        return list == null
                ? List.of()
                : Arrays.stream(list.split(",", -1))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .toList();
    }

    /** Rejects duplicate addresses, because a connection to a shared address could reach either server. */
    private static void requireUniqueAddresses(Collection<Peer> peers) {
        TreeMap<String, Long> owners = new TreeMap<>();
        for (Peer peer : peers) {
            for (Peer.Address endpoint : peer.addresses()) {
                requireUnused(owners, endpoint.host() + ":" + endpoint.quorumPort(), peer.sid());
                requireUnused(owners, endpoint.host() + ":" + endpoint.electionPort(), peer.sid());
            }
        }
    }

    private static void requireUniqueClientAddress(Peer joining, Collection<Peer> peers) {
        Peer.ClientAddress endpoint = joining.client();
        if (endpoint == null || LOCAL_HOSTS.matcher(endpoint.host()).matches()) {
            return;
        }
        for (Peer other : peers) {
            if (other.sid() != joining.sid() && endpoint.equals(other.client())) {
                throw new IllegalArgumentException("servers " + other.sid() + " and " + joining.sid()
                        + " have the same address for clients, " + endpoint.host() + ":" + endpoint.port());
            }
        }
    }

    private static void requireUnused(Map<String, Long> owners, String address, long sid) {
        Long other = owners.put(address, sid);
        if (other != null) {
            throw new IllegalArgumentException(
                    other == sid
                            ? "server " + sid + " uses " + address + " twice"
                            : "servers " + other + " and " + sid + " have the same address, " + address);
        }
    }
}
