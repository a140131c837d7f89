package io.paddock.server.command.access;

import io.paddock.common.Path;
import io.paddock.server.policy.PolicyParser;
import java.util.List;

/**
 * One {@code grant} line of an access policy. It gives an identity permissions on the subtree at {@code prefix}. A digest identity has
 * {@code x} in place of its password hash.
 */
record Grant(Path prefix, String identity, int permissions) {
    boolean has(int permission) {
        return (permissions & permission) != 0;
    }

    boolean appliesTo(List<String> client) {
        return appliesTo(identity, client);
    }

    /**
     * Returns true if an identity from the policy matches the client, which is given as the list of its identities. Like {@code --explain},
     * this assumes that a digest user has the right password.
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
