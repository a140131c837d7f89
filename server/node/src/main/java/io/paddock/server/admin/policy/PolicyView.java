package io.paddock.server.admin.policy;

import io.paddock.common.AuthId;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import java.util.List;
import java.util.function.Supplier;

/**
 * A server's access policy at one moment. A policy can be enforced or only audited, and an enforced policy can still audit selected
 * identities. An audit records the requests of clients without refusing them.
 *
 * @param reloadError why the policy file cannot be used now, or null
 * @param startedMs the wall-clock time when the mode or the audited identities last changed; usage is recorded only during an audit
 * @param changedMs when the grants or networks last changed, which clears the observed refusals
 * @param reports supplies one report per event loop, and blocks until the loops respond
 */
public record PolicyView(
        Policy policy,
        List<AuthId> superUsers,
        String file,
        String reloadError,
        long startedMs,
        long changedMs,
        Supplier<List<PolicyGuard.Report>> reports,
        PolicySource source) {
    public PolicyStatus status() {
        return new PolicyStatus(policy.isEnforced(), policy.fingerprint(), reloadError != null);
    }
}
