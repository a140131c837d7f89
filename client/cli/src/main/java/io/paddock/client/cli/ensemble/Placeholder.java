package io.paddock.client.cli.ensemble;

import java.util.Collection;
import java.util.List;

/**
 * An observer that never runs, and has the address of a server that joins. Members give their data only to the certificate or
 * principal of a host in their list, and this puts the host there. It has another number than the server: a listed observer
 * acknowledges nothing, so it could not become the second voter of an ensemble.
 */
final class Placeholder {

    private Placeholder() {}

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
