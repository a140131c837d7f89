package io.paddock.server.admin.verdict;

import static io.paddock.server.session.password.SessionPasswords.COMPUTED;

import io.paddock.server.admin.SecretStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Compares the servers' session secrets, and reports nothing if no server has one. A session secret is a key from
 * {@code sessionSecretFile}, from which a server derives session passwords. Without a secret, a server uses ZooKeeper's "computed"
 * passwords, which depend only on the session id. A session is protected if a computed password cannot resume it.
 *
 * <p>The servers have different secrets while an operator rotates them. That is a problem only if one server would refuse the passwords
 * that another server has issued.
 */
public record SecretComparison(List<? extends SurveyedServer> members) {

    /** The numbers of sessions, global and local together. */
    public record Counts(long protectedSessions, long unprotectedSessions) {}

    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (SurveyedServer member : known()) {
            List<SurveyedServer> issuers = known().stream()
                    .filter(other -> !accepted(member).containsAll(inUse(secret(other))))
                    .toList();
            if (!issuers.isEmpty()) {
                problems.add("The session passwords of " + names(issuers) + " cannot be checked by " + member.name()
                        + (secret(member) == null
                                ? ". It lacks sessionSecretFile, or runs ZooKeeper."
                                : ". Its sessionSecretFile differs.")
                        + " Clients that move there can lose their sessions.");
            }
        }
        return problems;
    }

    /** Returns the facts that an operator needs before the next step of a rotation. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    public List<String> remarks() {
        if (members.stream().allMatch(member -> secret(member) == null)) {
            return List.of();
        }
        Map<String, List<SurveyedServer>> bySecrets = members.stream()
                .collect(Collectors.groupingBy(SecretComparison::describe, LinkedHashMap::new, Collectors.toList()));
        List<String> remarks = new ArrayList<>();
        if (bySecrets.size() == 1) {
            remarks.add("Session secret: every server " + describe(members.get(0)) + ".");
        } else {
            remarks.add("The session secrets differ:");
            bySecrets.forEach((text, servers) -> remarks.add("  " + names(servers) + ": " + text));
        }
        Counts counts = counts();
        if (counts != null) {
            List<SurveyedServer> open = acceptingComputed();
            remarks.add("Sessions: " + counts.protectedSessions + " protected, " + counts.unprotectedSessions
                    + " unprotected." + (open.isEmpty() ? "" : " Computed passwords work on " + names(open) + "."));
        }
        return remarks;
    }

    /** Returns null if no server has reported session counts. A server without a secret does not report its local sessions. */
    public Counts counts() {
        List<SecretStatus> counted = members.stream()
                .sorted(Comparator.comparingLong(member -> member.report().zxid()))
                .map(SecretComparison::secret)
                .filter(Objects::nonNull)
                .filter(secret -> secret.sessions() != null)
                .toList();
        if (counted.isEmpty()) {
            return null;
        }
        SecretStatus.Sessions newest = counted.get(counted.size() - 1).sessions();
        long all = newest.global();
        // Any server can resume a global session, so one server that accepts computed passwords exposes all global
        // sessions.
        long safe = acceptingComputed().isEmpty() ? newest.globalProtected() : 0;
        for (SecretStatus server : counted) {
            all += server.sessions().local();
            safe += server.accepted().contains(COMPUTED) ? 0 : server.sessions().localProtected();
        }
        return new Counts(safe, all - safe);
    }

    /** Whether this server's sessions require every other server to have a secret. The status is null for a server without a secret. */
    public static boolean requiresSecret(SecretStatus server) {
        return !inUse(server).stream().allMatch(COMPUTED::equals);
    }

    /** Returns the secrets from which the passwords of the server's protected sessions may be derived. */
    private static List<String> inUse(SecretStatus server) {
        if (server == null) {
            return List.of();
        } else if (server.issued() != null) {
            return List.of(server.issued());
        }
        return server.sessions() != null && server.sessions().globalProtected() > 0 ? server.accepted() : List.of();
    }

    private List<SurveyedServer> acceptingComputed() {
        return known().stream()
                .filter(member -> accepted(member).contains(COMPUTED))
                .toList();
    }

    private List<SurveyedServer> known() {
        return List.copyOf(members.stream().filter(SecretComparison::isKnown).toList());
    }

    /** Whether the server's secrets are known. They are known only if the server was queried on its client port. */
    private static boolean isKnown(SurveyedServer member) {
        return secret(member) != null || (member.isServing() && member.clientAddress() != null);
    }

    private static String describe(SurveyedServer member) {
        if (secret(member) != null) {
            return secret(member).secrets();
        }
        return isKnown(member) ? "no sessionSecretFile, or ZooKeeper" : "unknown";
    }

    private static List<String> accepted(SurveyedServer member) {
        return secret(member) == null ? List.of(COMPUTED) : secret(member).accepted();
    }

    private static SecretStatus secret(SurveyedServer member) {
        return member.peer().secret();
    }

    private static String names(List<SurveyedServer> servers) {
        return servers.stream().map(SurveyedServer::name).collect(Collectors.joining(" and "));
    }
}
