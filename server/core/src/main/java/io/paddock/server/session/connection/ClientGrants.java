package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import java.util.List;

/**
 * Looks up the permissions ({@link Grants}) that the current access policy gives to a connection. Owned by the event loop.
 *
 * @param guard null without a policy
 */
public record ClientGrants(PolicyGuard guard) {
    /**
     * Returns the grants for a request, from the identities that it arrived with and the current policy. The policy from the time of
     * arrival is not used, because a client could delay a read for hours by not reading its socket.
     */
    public Grants of(Request request) {
        return guard == null
                ? Grants.ALL
                : subject(request.connection(), request.identities()).enforced();
    }

    /** Returns the {@link Subject} for the connection's current identities, which holds their grants. Requires a policy. */
    public Subject subject(Connection connection) {
        return subject(connection, connection.identities());
    }

    /** Returns the {@link Subject} for these identities, and caches it in the connection. Requires a policy. */
    public Subject subject(Connection connection, List<AuthId> identities) {
        RequestQueue queue = connection.requests();
        queue.subject =
                guard.subject(queue.subject, identities, connection.link().isConsole());
        return queue.subject;
    }
}
