package io.paddock.server.runtime.monitoring;

import io.paddock.common.Path;
import io.paddock.server.admin.policy.PolicySource;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.ZnodeFacts;
import io.paddock.server.session.SessionShard;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Queries the event loops and the replica for the {@code access} admin command, which reports the effects of the access policy. Any thread
 * that may block can use it.
 */
record PolicyQueries(ServerState state) implements PolicySource {
    @Override
    public List<PolicyGuard.Report> reports() {
        return state.shards(shard -> shard.services().policy().report());
    }

    @Override
    public Map<Long, Subject> auditedSessions() {
        Map<Long, Subject> all = new HashMap<>();
        state.shards(SessionShard::auditedSessions).forEach(all::putAll);
        return all;
    }

    @Override
    public Map<Long, ? extends Collection<String>> ephemerals() {
        return state.ephemerals();
    }

    @Override
    public List<ZnodeFacts> znodes(List<Path> paths) {
        return state.replica(replica -> paths.stream()
                .flatMap(path -> ZnodeFacts.around(replica.tree(), path).stream())
                .toList());
    }
}
