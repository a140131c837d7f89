package io.paddock.server.admin.policy;

import io.paddock.common.Path;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.ZnodeFacts;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The queries that the admin command {@code access} sends to the server's threads, to report on the access policy. Every method blocks
 * until those threads respond.
 */
public interface PolicySource {
    /** Returns the requests that the policy check has observed, in one report per event loop. */
    List<PolicyGuard.Report> reports();

    /**
     * Returns the connected clients in audit mode, except the web console, by session ID. The policy records their violations, but does not
     * refuse their requests.
     */
    Map<Long, Subject> auditedSessions();

    Map<Long, ? extends Collection<String>> ephemerals();

    /** See {@link ZnodeFacts#around}. Writes are blocked during the call, so request only a few paths at a time. */
    List<ZnodeFacts> znodes(List<Path> paths);
}
