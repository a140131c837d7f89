package io.paddock.server.session.pipeline;

import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.SessionListener;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.session.password.SessionPasswords;
import io.paddock.server.tree.AclRules;

/**
 * The services that the server provides to a {@code SessionShard}, which manages the client connections of one event loop.
 *
 * @param policy null without an access policy
 * @param hashSeed keeps clients from choosing paths that collide in the watch table
 */
public record ShardServices(
        AclRules acls,
        Authenticator authenticator,
        SessionPasswords passwords,
        ShardClock clock,
        ShardMeter meter,
        LimitListener listener,
        SessionListener sessions,
        PolicyGuard policy,
        long hashSeed) {}
