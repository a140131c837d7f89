package io.paddock.server.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Maps the name of a SASL user to the ID that ACLs use (client protocol, section 7.7). A Kerberos principal is
 * {@code name/host@REALM}, and a DIGEST-MD5 user is only a name. Immutable.
 *
 * <p>Rules shorten the name. {@code RULE:[n:format](condition)s/from/to/g} applies to principals with n components. In
 * the format, {@code $0} is the realm, and {@code $1} and {@code $2} are the components. {@code DEFAULT} takes the
 * first component of a principal in the local realm. The first matching rule applies. If no rule matches, the principal
 * is not shortened.
 */
final class PrincipalRules {

    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]*)(?:/([^/@]*))?@([^/@]*)");
    private static final Pattern RULE = Pattern.compile(
            "\\s*(?:DEFAULT|RULE:\\[(\\d+):([^\\]]*)\\](?:\\(([^)]*)\\))?(?:s/([^/]*)/([^/]*)/(g)?)?)\\s*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\d*)");

    /** One rule; {@code format} is null for DEFAULT. */
    private record Rule(int parts, String format, Pattern condition, Pattern from, String to, boolean global) {}

    private final List<Rule> rules;
    private final boolean withHost;
    private final boolean withRealm;
    private final Supplier<String> ownRealm;

    /**
     * @param rules the rules, separated by whitespace
     * @param ownRealm supplies the local realm; called only when a rule needs it, because a server without Kerberos has no realm
     */
    PrincipalRules(String rules, boolean withHost, boolean withRealm, Supplier<String> ownRealm) {
        this.rules = parse(rules);
        this.withHost = withHost;
        this.withRealm = withRealm;
        this.ownRealm = ownRealm;
    }

    private static List<Rule> parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher matcher = RULE.matcher(text.strip());
        int at = 0;
        while (at < matcher.regionEnd()) {
            matcher.region(at, matcher.regionEnd());
            if (!matcher.lookingAt()) {
                throw new IllegalArgumentException("'" + text.strip().substring(at) + "' does not start with a rule");
            }
            rules.add(rule(matcher));
            at = matcher.end();
        }
        return List.copyOf(rules);
    }

    private static Rule rule(Matcher text) {
        if (text.group(1) == null) {
            return new Rule(0, null, null, null, null, false);
        }
        try {
            int parts = Integer.parseInt(text.group(1));
            Matcher placeholder = PLACEHOLDER.matcher(text.group(2));
            while (placeholder.find()) {
                if (placeholder.group(1).isEmpty() || Integer.parseInt(placeholder.group(1)) > parts) {
                    throw new IllegalArgumentException("'" + text.group().strip() + "' names " + placeholder.group()
                            + ", but its principals have only $0 to $" + parts);
                }
            }
            return new Rule(
                    parts,
                    text.group(2),
                    pattern(text.group(3)),
                    pattern(text.group(4)),
                    text.group(5),
                    text.group(6) != null);
        } catch (PatternSyntaxException | NumberFormatException wrong) {
            throw new IllegalArgumentException(
                    "'" + text.group().strip() + "' cannot be read: " + wrong.getMessage(), wrong);
        }
    }

    private static Pattern pattern(String text) {
        return text == null ? null : Pattern.compile(text);
    }

    /** Returns the ID in the {@code sasl} scheme for an authenticated principal or user name. */
    String idOf(String principal) {
        Matcher parts = PRINCIPAL.matcher(principal);
        if (!parts.matches()) {
            return principal; // A DIGEST-MD5 user.
        }
        String host = parts.group(2);
        String realm = parts.group(3);
        String name = shortName(parts.group(1), host, realm);
        if (name == null) {
            return principal;
        }
        return name + (withHost && host != null ? "/" + host : "") + (withRealm ? "@" + realm : "");
    }

    private String shortName(String name, String host, String realm) {
        List<String> parts = host == null ? List.of(realm, name) : List.of(realm, name, host);
        for (Rule rule : rules) {
            String result = apply(rule, parts);
            if (result != null) {
                return result.indexOf('/') < 0 && result.indexOf('@') < 0 ? result : null;
            }
        }
        return null;
    }

    /** Returns the shortened name, or null if the rule does not match. */
    private String apply(Rule rule, List<String> parts) {
        if (rule.format == null) {
            return parts.get(0).equals(ownRealm.get()) ? parts.get(1) : null;
        } else if (rule.parts != parts.size() - 1) {
            return null;
        }
        String name = PLACEHOLDER
                .matcher(rule.format)
                .replaceAll(placeholder -> Matcher.quoteReplacement(parts.get(Integer.parseInt(placeholder.group(1)))));
        if (rule.condition != null && !rule.condition.matcher(name).matches()) {
            return null;
        } else if (rule.from == null) {
            return name;
        }
        Matcher from = rule.from.matcher(name);
        return rule.global ? from.replaceAll(rule.to) : from.replaceFirst(rule.to);
    }
}
