package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import java.util.List;

/**
 * Finds what the access policy allows a connection now. Owned by the event loop.
 *
 * @param guard null without a policy
 */
public record ClientGrants(PolicyGuard guard) {
    /** A request keeps the identities of its arrival, but not the policy: a client could delay a read for hours by not reading its socket. */
    public Grants of(Request request) {
        return guard == null
                ? Grants.ALL
                : subject(request.connection(), request.identities()).enforced();
    }

    /** Returns the client with its newest identities. Requires a policy. */
    public Subject subject(Connection connection) {
        return subject(connection, connection.identities());
    }

    /** Requires a policy. */
    public Subject subject(Connection connection, List<AuthId> identities) {
        RequestQueue queue = connection.requests();
        queue.subject =
                guard.subject(queue.subject, identities, connection.link().isConsole());
        return queue.subject;
    }
}
