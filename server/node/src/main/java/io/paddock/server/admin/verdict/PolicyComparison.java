package io.paddock.server.admin.verdict;

import io.paddock.server.admin.policy.PolicyStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Each server checks only its own clients, so all servers need the same access policy. */
public final class PolicyComparison {
    private static final String DIFFER = "The access policies differ: ";

    private PolicyComparison() {}

    /** Returns nothing if no server has a policy. Only the client port shows a server's policy. */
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
                        + ". It lacks accessPolicyFile, or runs ZooKeeper or an earlier release.");
            }
        }
        if (serversByPolicy.size() > 1) {
            problems.add(DIFFER + String.join("; ", serversByPolicy.values()) + ".");
        }
        return serversByPolicy.isEmpty() ? List.of() : problems;
    }

    /** For callers who have not authenticated: a fingerprint lets an attacker test the passwords in the policy. Other problems stay as they are. */
    public static String withoutFingerprints(String problem) {
        return problem.startsWith(DIFFER)
                ? problem.replaceAll("\\b(enforce|audit) [0-9a-f]+ on ", "one in mode $1 on ")
                : problem;
    }
}
