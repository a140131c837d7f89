package io.paddock.server.config.members;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Peer.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One member of an ensemble as its line says it (operations, section 4.1):
 * {@code server.<id>=<host>:<port>:<port>[:<role>][|...][;[<host>:]<port>][;[<host>:]<port>]}. Hosts stay as written,
 * nothing is resolved, but an IPv6 address is spelled out, so that members compare the same text, those of Apache's too.
 *
 * @param client where clients connect, null if the line does not say; its host is null for all interfaces
 * @param secureClient the same for those that speak TLS
 */
public record MemberLine(
        Setting at, long id, List<Address> addresses, boolean observer, HostPort client, HostPort secureClient) {

    public record HostPort(String host, int port) {}

    /** Says what is wrong with a line, in the words of the original, and what would be right. */
    static final class BadLine extends Exception {
        private static final long serialVersionUID = 1;

        private final String expected;

        BadLine(String message, String expected) {
            super(message);
            this.expected = expected;
        }

        String expected() {
            return expected;
        }
    }

    private static final String FORM = "server.<id>=<host>:<port>:<port>[:<role>][;<port>[;<port for TLS>]]";
    private static final String IN_BRACKETS = ", with an IPv6 address in brackets: [::1]:2888:3888";

    static MemberLine parse(Setting at, boolean severalAddressesAllowed) throws BadLine {
        long id = id(at.key().substring(Keys.SERVER.length()));
        String[] parts = split(at.value(), ";");
        if (parts.length > 3) {
            throw badForm(at);
        }
        boolean tlsOnly = parts.length == 3 && parts[1].isBlank();
        HostPort client = parts.length > 1 && !tlsOnly ? client(parts[1], at) : null;
        HostPort secureClient = parts.length > 2 ? client(parts[2], at) : null;
        List<Address> addresses = new ArrayList<>();
        String role = null;
        for (String part : split(parts[0], "\\|")) {
            List<String> fields = fields(part);
            if (fields.size() < 3 || fields.size() > 4) {
                throw badForm(at);
            }
            addresses.add(address(fields, id));
            String ownRole = fields.size() == 3 ? role : role(fields.get(3));
            if (role != null && !role.equals(ownRole)) {
                throw new BadLine(
                        "Multiple addresses should have similar roles: " + role + " vs " + ownRole,
                        "the same role after each address");
            }
            role = ownRole;
        }
        if (addresses.size() > 1 && !severalAddressesAllowed) {
            throw new BadLine(
                    "Multiple address feature is disabled, but multiple addresses were specified for sid " + id,
                    "multiAddress.enabled=true on all servers");
        }
        return new MemberLine(
                at, id, addresses.stream().distinct().toList(), "observer".equals(role), client, secureClient);
    }

    private static long id(String text) throws BadLine {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw new BadLine("For input string: \"" + text + "\"", "a numeric server ID after " + Keys.SERVER);
        }
    }

    private static Address address(List<String> fields, long id) throws BadLine {
        String host = fields.get(0);
        int quorumPort = port(host, fields.get(1));
        int electionPort = port(host, fields.get(2));
        if (quorumPort == electionPort) {
            throw new BadLine(
                    "Client and election port must be different! Please update the configuration file on " + Keys.SERVER
                            + id,
                    "two ports, such as 2888:3888");
        }
        return new Address(spelledOut(host), quorumPort, electionPort);
    }

    /** No name has a colon, so nothing is looked up. No name at all is this machine. */
    private static String spelledOut(String host) {
        if (host.isEmpty()) {
            return "localhost";
        }
        try {
            return host.indexOf(':') < 0 ? host : InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException noAddress) {
            return host;
        }
    }

    private static String role(String text) throws BadLine {
        String role = text.trim().toLowerCase(Locale.ROOT);
        if (!role.equals("participant") && !role.equals("observer")) {
            throw new BadLine("Unrecognised peertype: " + text, "participant or observer");
        }
        return role;
    }

    private static HostPort client(String text, Setting at) throws BadLine {
        List<String> fields = fields(text);
        return switch (fields.size()) {
            case 1 -> new HostPort(null, port(null, fields.get(0)));
            case 2 -> new HostPort(spelledOut(fields.get(0)), port(fields.get(0), fields.get(1)));
            default -> throw badForm(at);
        };
    }

    /** As the original splits: what is empty at the end does not count, so a line may end with the separator. */
    private static String[] split(String text, String separator) {
        String[] parts = text.split(separator);
        return parts.length == 0 ? new String[] {""} : parts;
    }

    /** Splits at colons, except within the brackets of an IPv6 address. Blanks around a field do not count. */
    private static List<String> fields(String written) throws BadLine {
        String text = written.strip();
        List<String> fields = new ArrayList<>();
        String rest = text;
        if (text.startsWith("[")) {
            int end = text.indexOf("]:");
            if (end < 0) {
                throw new BadLine(text + " starts with '[' but has no matching ']:'", FORM + IN_BRACKETS);
            }
            rest = text.substring(end + 2);
            if (rest.isEmpty()) {
                throw new BadLine(text + " doesn't have a port after colon", FORM + IN_BRACKETS);
            }
            fields.add(text.substring(1, end).strip());
        }
        for (String field : split(rest, ":")) {
            fields.add(field.strip());
        }
        return fields;
    }

    private static int port(String host, String text) throws BadLine {
        try {
            int port = Integer.parseInt(text);
            if (port >= 0 && port <= Settings.PORT_MAX) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // Answered below, like a number out of range.
        }
        throw new BadLine(
                "Address unresolved: " + host + ":" + text,
                "a port from 0 to " + Settings.PORT_MAX + " instead of \"" + text + "\"");
    }

    private static BadLine badForm(Setting at) {
        boolean bareIpv6 = at.value().contains("::") && at.value().indexOf('[') < 0;
        return new BadLine(
                at.value()
                        + " does not have the form server_config or server_config;client_config where server_config is the"
                        + " pipe separated list of host:port:port or host:port:port:type and client_config is port or"
                        + " host:port",
                bareIpv6 ? FORM + IN_BRACKETS : FORM);
    }
}
