package io.paddock.server.command.access;

import io.paddock.common.Path;
import io.paddock.server.policy.PolicyParser;
import java.util.List;

/** A grant of the current policy or of a draft. A digest identity has {@code x} in place of its hash. */
record Grant(Path prefix, String identity, int permissions) {
    boolean has(int permission) {
        return (permissions & permission) != 0;
    }

    boolean appliesTo(List<String> client) {
        return appliesTo(identity, client);
    }

    /**
     * Returns true if a policy's identity matches the client. Like {@code --explain}, this assumes that a digest user has the right
     * password.
     */
    static boolean appliesTo(String identity, List<String> client) {
        return identity.equals("world:anyone")
                || client.contains(identity)
                || Applications.matches(identity.replaceFirst("^(digest:.*):x$", "$1"), client);
    }

    String line() {
        return "grant " + PolicyParser.quote(prefix.toString()) + " " + PolicyParser.quote(identity) + " "
                + PolicyParser.letters(permissions);
    }
}
