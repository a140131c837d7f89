package io.paddock.server.session.notify;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Subject;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Request;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports the watches that an audited client restores after a reconnect without permission from the access policy. A client is
 * <em>audited</em> if the access policy does not restrict it, but only records what enforcement would refuse. Under enforcement, these
 * watches would stay {@linkplain ParkedWatches parked}, that is, inactive.
 *
 * <p>A client may authenticate after it has restored its watches. So the decision waits for the first request that is neither a setWatches
 * nor an authentication step.
 *
 * <p>Owned by the event loop.
 */
public final class RestoreAudit {
    /**
     * Limits the memory per connection, so that an audit does not use up the memory for real watches. Above this limit the audit decides
     * without waiting for authentication.
     */
    private static final int BYTES_MAX = 1 << 20;

    private final ClientGrants clients;
    private final ClientStateLimit limit;
    private final Map<Connection, ParkedWatches> undecided = new HashMap<>();

    public RestoreAudit(ClientGrants clients, ClientStateLimit limit) {
        this.clients = clients;
        this.limit = limit;
    }

    /** Call after the policy has checked the request. */
    public void onRequest(Request request) {
        Subject client = request.subject();
        if (client != null && client.isAudited() && request.body() instanceof SetWatches set) {
            ParkedWatches watches =
                    undecided.computeIfAbsent(request.connection(), first -> new ParkedWatches(client.granted()));
            limit.charge(request.connection(), watches.add(ParkedWatches.select(set, client.granted(), false)));
            if (watches.heapBytes() > BYTES_MAX) {
                decide(request.connection());
            }
        } else if (request.type() != OpCode.AUTH && request.type() != OpCode.SASL) {
            decide(request.connection());
        }
    }

    /** Reports the watches that would still be parked. Also call this when the connection closes. */
    public void decide(Connection connection) {
        ParkedWatches watches = undecided.isEmpty() ? null : undecided.remove(connection);
        if (watches == null) {
            return;
        }
        limit.charge(connection, -watches.heapBytes());
        Subject client = clients.subject(connection);
        for (SetWatches set : watches.requests()) {
            SetWatches parked = ParkedWatches.select(set, client.granted(), false);
            parked.data().forEach(path -> clients.guard().onAnswerWouldChange(client, Action.WATCH, path));
            parked.exist().forEach(path -> clients.guard().onAnswerWouldChange(client, Action.WATCH, path));
            parked.child().forEach(path -> clients.guard().check(client, Action.LIST, path));
        }
    }
}
