package io.paddock.server.admin.verdict;

import io.paddock.server.admin.policy.PolicyStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the servers' access policies. Each server checks only its own clients, so all servers need the same policy. */
public final class PolicyComparison {
    private static final String DIFFER = "The access policies differ: ";

    private PolicyComparison() {}

    /**
     * Returns the problems; empty if no server has a policy. A server's policy is known only if the server was queried on its client port.
     */
    public static List<String> problems(List<? extends SurveyedServer> members) {
        List<String> problems = new ArrayList<>();
        Map<String, String> serversByPolicy = new LinkedHashMap<>();
        for (SurveyedServer member : members) {
            PolicyStatus policy = member.peer().policy();
            if (policy != null) {
                String text = (policy.enforced() ? "enforce " : "audit ") + policy.fingerprint();
                serversByPolicy.merge(
                        text, text + " on " + member.name(), (all, next) -> all + " and " + member.name());
                if (policy.reloadFailed()) {
                    problems.add("The access policy file of " + member.name()
                            + " cannot be loaded, so that server would not start again. Its log names the cause.");
                }
            } else if (member.isServing() && member.clientAddress() != null) {
                problems.add("No access policy restricts the clients of " + member.name()
                        + ". It lacks accessPolicyFile, or runs ZooKeeper.");
            }
        }
        if (serversByPolicy.size() > 1) {
            problems.add(DIFFER + String.join("; ", serversByPolicy.values()) + ".");
        }
        return serversByPolicy.isEmpty() ? List.of() : problems;
    }

    /**
     * Removes the fingerprints for unauthenticated callers, because a fingerprint lets an attacker test guesses of the passwords in the
     * policy. Other problems are returned unchanged.
     */
    public static String withoutFingerprints(String problem) {
        return problem.startsWith(DIFFER)
                ? problem.replaceAll("\\b(enforce|audit) [0-9a-f]+ on ", "one in mode $1 on ")
                : problem;
    }
}
