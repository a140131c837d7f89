package io.paddock.server.admin.policy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The access policy that a server uses, as reported in one line of the response to the four-letter command {@code peer}.
 *
 * @param reloadFailed true if the policy file has changed and cannot be used, so the server keeps this policy
 */
public record PolicyStatus(boolean enforced, String fingerprint, boolean reloadFailed) {
    private static final Pattern LINE =
            Pattern.compile("(?m)^Access policy: (audit|enforce) ([0-9a-f]{1,64})(, reload failed)?$");

    /** Returns null if the server reports no policy. */
    public static PolicyStatus parse(String peerResponse) {
        Matcher line = LINE.matcher(peerResponse);
        return line.find()
                ? new PolicyStatus(line.group(1).equals("enforce"), line.group(2), line.group(3) != null)
                : null;
    }

    public String line() {
        return "Access policy: " + (enforced ? "enforce " : "audit ") + fingerprint
                + (reloadFailed ? ", reload failed\n" : "\n");
    }
}
