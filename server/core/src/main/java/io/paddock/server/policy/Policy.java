package io.paddock.server.policy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.Identities;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The content of one policy file. Immutable. */
public final class Policy {
    /** One {@code grant} line. The permissions are bits of {@link Acl}. */
    public record Rule(int line, Path prefix, AuthId identity, int permissions) {
        /** Omits the hash of a password. */
        @Override
        public String toString() {
            AuthId shown = AccessRules.mask(new Acl(permissions, identity)).id();
            return "grant " + PolicyParser.quote(prefix.toString()) + " "
                    + PolicyParser.quote(shown.scheme() + ":" + shown.id()) + " " + PolicyParser.letters(permissions);
        }
    }

    private static final int FINGERPRINT_BYTES = 6;

    /** Any client can claim thousands of digest identities, and each new one repeats the comparison with all rules on the event loop. */
    private static final int IDENTITIES_MAX = 100;

    private final boolean enforced;
    private final List<AuthId> networks;
    private final List<Rule> rules;
    private final AccessRules schemes;
    private final Map<AuthId, PathNode> tries = new LinkedHashMap<>();
    private final String fingerprint;

    Policy(boolean enforced, List<AuthId> networks, List<Rule> rules, AccessRules schemes) {
        this.enforced = enforced;
        this.networks = List.copyOf(networks);
        this.rules = List.copyOf(rules);
        this.schemes = schemes;
        Set<String> lines = new TreeSet<>();
        networks.forEach(network -> lines.add(network.id()));
        for (Rule rule : rules) {
            Grants.add(tries.computeIfAbsent(rule.identity, first -> new PathNode()), rule.prefix, rule.permissions);
            lines.add(rule + " " + rule.identity.id());
        }
        try {
            byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
            fingerprint = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, FINGERPRINT_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM does not support SHA-256", e);
        }
    }

    public boolean isEnforced() {
        return enforced;
    }

    public String mode() {
        return enforced ? "enforce" : "audit";
    }

    /** Covers the grants and the networks, but not their order, the mode, or the layout of the file. */
    public String fingerprint() {
        return fingerprint;
    }

    public List<Rule> rules() {
        return rules;
    }

    /** Whether the list of networks, if there is one, has the address among these identities. Ignores the mode. */
    public boolean admits(List<AuthId> identities) {
        return networks.isEmpty() || networks.stream().anyMatch(network -> schemes.names(network, identities));
    }

    /** Ignores the mode. Compares each identity of the policy, so a connection keeps the result. */
    public Grants grantsOf(List<AuthId> identities) {
        if (Identities.isSuper(identities)) {
            return Grants.ALL;
        }
        List<AuthId> first = identities.subList(0, Math.min(identities.size(), IDENTITIES_MAX));
        return new Grants(tries.entrySet().stream()
                .filter(entry -> schemes.names(entry.getKey(), first))
                .map(Map.Entry::getValue)
                .toArray(PathNode[]::new));
    }

    /** Returns the rules that give these identities a permission that the action needs. */
    public List<Rule> rulesFor(List<AuthId> identities, Action action, Path path) {
        return rules.stream()
                .filter(rule -> schemes.names(rule.identity, identities))
                .filter(rule -> {
                    PathNode trie = new PathNode();
                    Grants.add(trie, rule.prefix, rule.permissions);
                    return action.isHelpedBy(Grants.permissions(trie, path, false));
                })
                .toList();
    }
}
