package io.paddock.client.cli.ensemble;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;

/**
 * An observer that never runs, and has the address of a server that joins. Members give their data only to the certificate or
 * principal of a host in their list, and this puts the host there. It has another number than the server: a listed observer
 * acknowledges nothing, so it could not become the second voter of an ensemble.
 */
final class Placeholder {

    /** Numbers count down from the highest that any server takes, out of the way of others who join meanwhile. */
    private static final long FIRST_NUMBER = 254;

    private Placeholder() {}

    static long freeNumber(Set<Long> taken) {
        long number = FIRST_NUMBER;
        while (taken.contains(number)) {
            number--;
        }
        return number;
    }

    /** The highest number of these members that is not that of a placeholder. */
    static long lastOfOthers(NavigableMap<Long, String> members) {
        long free = freeNumber(members.keySet());
        for (long number : members.descendingKeySet()) {
            if (number < free || number > FIRST_NUMBER || !members.get(number).contains(":observer")) {
                return number;
            }
        }
        return 0;
    }

    /** With this number, for the server that has this line as an observer. */
    static String line(long id, String joiner) {
        return "server." + id + joiner.substring(joiner.indexOf('='));
    }

    /** The numbers of those that these lines have for the server with that one: one or none. */
    static List<String> among(Collection<String> members, String joiner) {
        return members.stream()
                .filter(line -> line.contains(":observer") && !number(line).equals(number(joiner)))
                .filter(line -> !new KnownPlace(line).isAnother(joiner))
                .map(Placeholder::number)
                .toList();
    }

    private static String number(String line) {
        return line.substring(line.indexOf('.') + 1, line.indexOf('='));
    }
}
