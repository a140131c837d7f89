package io.paddock.server.admin.policy;

import io.paddock.common.Path;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.ZnodeFacts;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** What the command {@code access} asks the server's threads. Every method waits for them. */
public interface PolicySource {
    /** Returns one report for each event loop. */
    List<PolicyGuard.Report> reports();

    /** Returns the connected clients that the policy only observes, by their session IDs. */
    Map<Long, Subject> auditedSessions();

    Map<Long, ? extends Collection<String>> ephemerals();

    /** See {@link ZnodeFacts#around}. Writes wait meanwhile, so ask for few paths at a time. */
    List<ZnodeFacts> znodes(List<Path> paths);
}
