package io.paddock.server.policy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.Identities;
import io.paddock.server.access.IdentityIndex;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parsed content of an access policy file, which confines identities to subtrees. In audit mode the server only records what the policy
 * would refuse. Immutable.
 */
public final class Policy {
    /** One {@code grant} line. The permissions are bits of {@link Acl}. */
    public record Rule(int line, Path prefix, AuthId identity, int permissions) {
        /** Omits the hash of a password. */
        @Override
        public String toString() {
            return "grant " + PolicyParser.quote(prefix.toString()) + " " + PolicyParser.quote(withoutHash(identity))
                    + " " + PolicyParser.letters(permissions);
        }
    }

    private static final int FINGERPRINT_BYTES = 6;

    /**
     * Limits the identities that are matched. Any client can claim thousands of digest identities, and each new identity makes the event
     * loop match all of them again.
     */
    private static final int IDENTITIES_MAX = 100;

    private final boolean enforced;
    private final List<AuthId> networks;
    private final List<Rule> rules;
    private final List<AuthId> audited;
    private final List<String> warnings;
    private final AccessRules schemes;
    private final Map<AuthId, PathNode> tries = new LinkedHashMap<>();
    private final Map<AuthId, List<Path>> prefixes = new LinkedHashMap<>();
    private final IdentityIndex granteeIndex;
    private final IdentityIndex networkIndex;
    private final IdentityIndex auditedIndex;
    private final String fingerprint;

    Policy(
            boolean enforced,
            List<AuthId> networks,
            List<Rule> rules,
            List<AuthId> audited,
            List<String> warnings,
            AccessRules schemes) {
        this.enforced = enforced;
        this.networks = List.copyOf(networks);
        this.rules = List.copyOf(rules);
        this.audited = List.copyOf(audited);
        this.warnings = List.copyOf(warnings);
        this.schemes = schemes;
        Set<String> lines = new TreeSet<>();
        networks.forEach(network -> lines.add(network.id()));
        audited.forEach(identity -> lines.add("audit " + identity.scheme() + ":" + identity.id()));
        for (Rule rule : rules) {
            Grants.add(tries.computeIfAbsent(rule.identity, first -> new PathNode()), rule.prefix, rule.permissions);
            prefixes.computeIfAbsent(rule.identity, first -> new ArrayList<>()).add(rule.prefix);
            lines.add(rule + " " + rule.identity.id());
        }
        granteeIndex = schemes.index(tries.keySet());
        networkIndex = schemes.index(networks);
        auditedIndex = schemes.index(audited);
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

    /** Returns false in audit mode, and for a client that an {@code audit} line names. */
    public boolean isEnforcedFor(List<AuthId> identities) {
        return enforced && auditedIndex.matching(limitIdentities(identities)).isEmpty();
    }

    private static List<AuthId> limitIdentities(List<AuthId> identities) {
        return identities.subList(0, Math.min(identities.size(), IDENTITIES_MAX));
    }

    /** Returns {@code SCHEME:ID}, with {@code x} in place of the hash of a password. */
    public static String withoutHash(AuthId identity) {
        return identity.scheme() + ":"
                + AccessRules.mask(new Acl(Acl.READ, identity)).id().id();
    }

    public List<AuthId> networks() {
        return networks;
    }

    /** The identities of the {@code audit} lines. */
    public List<AuthId> audited() {
        return audited;
    }

    /** Returns warnings about lines that are valid, but probably do not match what their author intended. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns true if this identity is syntactically valid, but no client can ever have it. */
    public boolean neverMatches(AuthId identity) {
        return schemes.isValid(identity) && schemes.mistakeIn(identity) != null;
    }

    public String mode() {
        return enforced ? "enforce" : "audit";
    }

    /** Returns a hash of the grants, the networks and the audited identities. It ignores their order, the mode and the layout of the file. */
    public String fingerprint() {
        return fingerprint;
    }

    public List<Rule> rules() {
        return rules;
    }

    /** Returns true if the policy lists no networks, or if the address among these identities is in a listed network. Ignores the mode. */
    public boolean admits(List<AuthId> identities) {
        return networks.isEmpty() || !networkIndex.matching(identities).isEmpty();
    }

    /** Returns the grants of these identities, ignoring the mode. */
    public Grants grantsOf(List<AuthId> identities) {
        if (Identities.isSuper(identities)) {
            return Grants.ALL;
        }
        return new Grants(granteesAmong(identities).map(tries::get).toArray(PathNode[]::new));
    }

    /** Returns the roots of the subtrees on which these identities have a grant. */
    Stream<Path> prefixesOf(List<AuthId> identities) {
        return granteesAmong(identities).flatMap(grantee -> prefixes.get(grantee).stream());
    }

    private Stream<AuthId> granteesAmong(List<AuthId> identities) {
        return granteeIndex.matching(limitIdentities(identities)).stream();
    }

    /** Returns the rules that give these identities a permission that the action needs. */
    public List<Rule> rulesFor(List<AuthId> identities, Action action, Path path) {
        return rules.stream()
                .filter(rule -> schemes.names(rule.identity, identities))
                .filter(rule -> {
                    PathNode trie = new PathNode();
                    Grants.add(trie, rule.prefix, rule.permissions);
                    return action.needsAnyOf(Grants.permissions(trie, path, false));
                })
                .toList();
    }
}
