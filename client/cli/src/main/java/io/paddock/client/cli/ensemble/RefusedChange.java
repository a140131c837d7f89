package io.paddock.client.cli.ensemble;

import io.paddock.client.BlockingClient;
import io.paddock.client.ClientException;
import io.paddock.client.Reconfiguration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why an ensemble has rejected a reconfiguration as invalid. The protocol has one error code for all causes,
 * so this class checks the usual causes itself. It works with Paddock and ZooKeeper servers.
 */
public final class RefusedChange {

    private static final String UNKNOWN_CAUSE = "The leader's log says why.";

    private static final Pattern MEMBER = Pattern.compile("(?:server\\.)?(\\d+)\\s*=\\s*(.+)");
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[^]]+]|[^:]+):(\\d+):(\\d+)(?i::participant|:observer)?");
    private static final Pattern OBSERVER = Pattern.compile("(?i):observer(?:$|[;|])");

    private RefusedChange() {}

    /** Returns a sentence that explains why the change was rejected. */
    public static String why(BlockingClient ensemble, Reconfiguration change) throws InterruptedException {
        try {
            return why(ensemble.getConfig().text(), change);
        } catch (ClientException unreadable) {
            return UNKNOWN_CAUSE;
        }
    }

    static String why(String members, Reconfiguration change) {
        Map<String, String> newMembers = new TreeMap<>();
        String invalidLine = put(newMembers, entries(change.members() == null ? members : change.members()));
        entries(change.leaving()).forEach(newMembers::remove);
        invalidLine = invalidLine != null ? invalidLine : put(newMembers, entries(change.joining()));
        if (invalidLine != null) {
            return "\"" + invalidLine
                    + "\" is not a valid server line: expected server.<id>=<host>:<port>:<port>[:<role>];<client port>.";
        }
        if (change.members() == null && members.lines().anyMatch(line -> line.startsWith("group"))) {
            return "An ensemble with groups cannot be changed incrementally: use -members or -file.";
        }
        for (String joining : entries(change.joining())) {
            if (!joining.contains(";")) {
                return "\"" + joining + "\" has no client port: add ;<port>.";
            }
        }
        String shared = sharedAddress(newMembers);
        return shared != null ? shared : tooFewVoters(newMembers);
    }

    /** Adds the server lines to the map. Returns the first invalid line, or null if all lines are valid. */
    private static String put(Map<String, String> members, List<String> lines) {
        for (String line : lines) {
            Matcher member = MEMBER.matcher(line);
            if (member.matches() && !addresses(member.group(2)).isEmpty()) {
                members.put(member.group(1), member.group(2));
            } else if (Stream.of("version", "group", "weight").noneMatch(line::startsWith)) {
                return line;
            }
        }
        return null;
    }

    private static String sharedAddress(Map<String, String> members) {
        Map<String, String> owners = new HashMap<>();
        for (Map.Entry<String, String> member : members.entrySet()) {
            for (String address : addresses(member.getValue())) {
                String other = owners.put(address, member.getKey());
                if (other != null) {
                    return "Server " + member.getKey() + " cannot have " + address + ": server " + other
                            + " already uses it.";
                }
            }
        }
        return null;
    }

    private static String tooFewVoters(Map<String, String> members) {
        long voters = members.values().stream()
                .filter(line -> !OBSERVER.matcher(line).find())
                .count();
        if (voters == 0) {
            return "No voter would be left.";
        }
        return voters == 1
                ? "One voter would be left, which needs standaloneEnabled=false on all members."
                : UNKNOWN_CAUSE;
    }

    /** Returns the quorum and election addresses of a server line, or an empty list if any address is malformed. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    private static List<String> addresses(String line) {
        List<String> all = new ArrayList<>();
        for (String each : line.split(";", -1)[0].split("\\|", -1)) {
            Matcher address = ADDRESS.matcher(each.strip());
            if (!address.matches()) {
                return List.of();
            }
            all.add(address.group(1) + ":" + address.group(2));
            all.add(address.group(1) + ":" + address.group(3));
        }
        return all;
    }

    private static List<String> entries(String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split("[,\n]", -1))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .toList();
    }
}
