package io.paddock.server.ensemble;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Parses the value of a {@code server.N} line, from a file, a reconfig request or another server (operations, section 4.1):
 * {@code <host>:<port>:<port>[:<role>][|...][;[<host>:]<port>][;[<host>:]<port>]}. Host names are not resolved or normalized.
 */
public final class PeerLine {

    /** The host of a client address that has only a port. */
    public static final String ALL_INTERFACES = "0.0.0.0";

    private static final int PORT_MAX = 65_535;
    private static final String FORM = "server.<id>=<host>:<port>:<port>[:<role>][;<port>[;<port for TLS>]]";
    private static final String IN_BRACKETS = ", with an IPv6 address in brackets: [::1]:2888:3888";

    private PeerLine() {}

    /** Checks only the syntax. {@link MemberRules} has the other rules. */
    public static Peer parse(long sid, String line) throws InvalidMembers {
        String[] parts = split(line, ";");
        if (parts.length > 3) {
            throw badForm(line);
        }
        boolean tlsOnly = parts.length == 3 && parts[1].isBlank();
        Peer.ClientAddress client = parts.length > 1 && !tlsOnly ? client(parts[1], line) : null;
        Peer.ClientAddress secureClient = parts.length > 2 ? client(parts[2], line) : null;
        List<Peer.Address> addresses = new ArrayList<>();
        String role = null;
        for (String part : split(parts[0], "\\|")) {
            List<String> fields = fields(part);
            if (fields.size() < 3 || fields.size() > 4) {
                throw badForm(line);
            }
            String host = fields.get(0);
            addresses.add(new Peer.Address(host, port(host, fields.get(1)), port(host, fields.get(2))));
            String ownRole = fields.size() == 3 ? role : role(fields.get(3));
            if (role != null && !role.equals(ownRole)) {
                throw new InvalidMembers(
                        "Multiple addresses should have similar roles: " + role + " vs " + ownRole,
                        "the same role after each address");
            }
            role = ownRole;
        }
        return new Peer(sid, addresses, !"observer".equals(role), client, secureClient);
    }

    private static String role(String text) throws InvalidMembers {
        String role = text.toLowerCase(Locale.ROOT);
        if (!role.equals("participant") && !role.equals("observer")) {
            throw new InvalidMembers("Unrecognised peertype: " + text, "participant or observer");
        }
        return role;
    }

    private static Peer.ClientAddress client(String text, String line) throws InvalidMembers {
        List<String> fields = fields(text);
        return switch (fields.size()) {
            case 1 -> new Peer.ClientAddress(ALL_INTERFACES, port(null, fields.get(0)));
            case 2 -> new Peer.ClientAddress(fields.get(0), port(fields.get(0), fields.get(1)));
            default -> throw badForm(line);
        };
    }

    /** Drops empty parts at the end, as ZooKeeper does, so a line may end with the separator. */
    private static String[] split(String text, String separator) {
        String[] parts = text.split(separator, 0);
        return parts.length == 0 ? new String[] {""} : parts;
    }

    /** Splits at colons, except within the brackets of an IPv6 address. Strips whitespace around each field. */
    private static List<String> fields(String input) throws InvalidMembers {
        String text = input.strip();
        List<String> fields = new ArrayList<>();
        String rest = text;
        if (text.startsWith("[")) {
            int end = text.indexOf("]:");
            if (end < 0) {
                throw new InvalidMembers(text + " starts with '[' but has no matching ']:'", FORM + IN_BRACKETS);
            }
            rest = text.substring(end + 2);
            if (rest.isEmpty()) {
                throw new InvalidMembers(text + " doesn't have a port after colon", FORM + IN_BRACKETS);
            }
            fields.add(text.substring(1, end).strip());
        }
        for (String field : split(rest, ":")) {
            fields.add(field.strip());
        }
        return fields;
    }

    private static int port(String host, String text) throws InvalidMembers {
        try {
            int port = Integer.parseInt(text);
            if (port >= 0 && port <= PORT_MAX) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a number out of range.
        }
        throw new InvalidMembers(
                "Address unresolved: " + host + ":" + text,
                "a port from 0 to " + PORT_MAX + " instead of \"" + text + "\"");
    }

    private static InvalidMembers badForm(String line) {
        boolean bareIpv6 = line.contains("::") && line.indexOf('[') < 0;
        return new InvalidMembers(
                line
                        + " does not have the form server_config or server_config;client_config where server_config is the"
                        + " pipe separated list of host:port:port or host:port:port:type and client_config is port or"
                        + " host:port",
                bareIpv6 ? FORM + IN_BRACKETS : FORM);
    }
}
