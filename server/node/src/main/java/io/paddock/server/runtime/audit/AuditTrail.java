package io.paddock.server.runtime.audit;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Reconfig;
import io.paddock.common.protocol.SetAcl;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteRequest;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/**
 * Turns the clients' writes into audit events (server semantics, section 15). The events are collected under the tree lock, where
 * logging is not allowed. They are written or queued before the client event loops are woken to send the responses.
 *
 * <p>Owned by the replica thread.
 */
public final class AuditTrail {

    private static final String IP_SCHEME = "ip";
    private static final String DIGEST_SCHEME = "digest";
    private static final String AUTH_SCHEME = "auth";
    private static final String CONFIG_NODE = "/zookeeper/config";
    private static final Set<String> SCHEMES_WITHOUT_SECRETS = Set.of("world", IP_SCHEME, "sasl", "x509");

    private final AuditLog log;
    private final Function<AuthId, String> userName;
    private final Set<String> customSchemes;
    private final List<AuditEvent> pending = new ArrayList<>();

    /** The pending events of one connection share their user text. Otherwise a client with many identities could fill the heap. */
    private final IdentityHashMap<List<AuthId>, String> pendingUsers = new IdentityHashMap<>();

    public AuditTrail(AuditLog log, Function<AuthId, String> userName, Set<String> customSchemes) {
        this.log = log;
        this.userName = userName;
        this.customSchemes = customSchemes;
    }

    public void carriedOut(WriteRequest request, Outcome outcome) {
        if (!log.isEnabled()) {
            return;
        }
        if (request.type() == OpCode.MULTI) {
            collectMulti(request, outcome);
        } else {
            collect(request, request.type(), request.body(), outcome);
        }
    }

    public void ephemeralDeleted(long sessionId, Path path) {
        if (log.isEnabled()) {
            pending.add(new AuditEvent(
                    sessionId,
                    log.serverUser(),
                    null,
                    AuditEvent.SESSION_END,
                    path.toString(),
                    null,
                    null,
                    AuditLog.Result.SUCCESS));
        }
    }

    /** Writes the collected events. Do not call this while holding the tree lock. */
    public void write() {
        if (!pending.isEmpty()) {
            log.writeAll(pending);
            pending.clear();
            pendingUsers.clear();
        }
    }

    /** A failed multi produces one event. A successful multi produces one event per audited operation. */
    private void collectMulti(WriteRequest request, Outcome outcome) {
        List<Outcome> parts = outcome.parts();
        boolean done = parts != null && parts.stream().allMatch(part -> part.err() == 0);
        if (!done || !(request.body() instanceof Multi multi)) {
            pending.add(event(request, OpCode.MULTI, null, null, null, AuditLog.Result.FAILURE));
            return;
        }
        for (int i = 0; i < parts.size(); i++) {
            ClientRequest part = multi.ops().get(i);
            collect(request, part.op(), part, parts.get(i));
        }
    }

    private void collect(WriteRequest request, OpCode operation, ClientRequest body, Outcome outcome) {
        if (operation.auditName() == null || outcome.type() == OpCode.CHECK) { // Some ClickHouse writes are no-ops.
            return;
        }
        boolean done = outcome.err() == 0;
        AuditLog.Result result = done ? AuditLog.Result.SUCCESS : AuditLog.Result.FAILURE;
        String node = node(body, outcome);
        String nodeType = body instanceof Create create ? nodeType(create) : null;
        String acl = body instanceof SetAcl set ? text(set.acl()) : null;
        pending.add(event(request, operation, node, nodeType, acl, result));
    }

    private AuditEvent event(
            WriteRequest request, OpCode operation, String node, String nodeType, String acl, AuditLog.Result result) {
        String users = pendingUsers.computeIfAbsent(request.identities(), this::users);
        return new AuditEvent(
                request.sessionId(), users, ip(request), operation.auditName(), node, nodeType, acl, result);
    }

    /** Returns the path to log, or null if the request has no path or could not be parsed. */
    private static String node(ClientRequest body, Outcome outcome) {
        if (body instanceof Reconfig && outcome.err() == 0) {
            return CONFIG_NODE;
        }
        Path requested = body == null ? null : body.path();
        Path path = outcome.path() != null ? outcome.path() : requested;
        return path == null ? null : path.toString();
    }

    private static String nodeType(Create create) {
        CreateMode mode = CreateMode.of(create.flags());
        return mode == null ? null : mode.name().toLowerCase(Locale.ROOT);
    }

    /** Formats the ACL as the client sent it, without separators between the entries and without password hashes. */
    private String text(List<Acl> acl) {
        if (acl == null) {
            return null;
        }
        StringBuilder text = new StringBuilder();
        for (Acl entry : acl) {
            AuthId id = entry.id();
            text.append(id.scheme()).append(':').append(redactedId(id)).append(':');
            appendPermission(text, entry, Acl.CREATE, 'c');
            appendPermission(text, entry, Acl.DELETE, 'd');
            appendPermission(text, entry, Acl.READ, 'r');
            appendPermission(text, entry, Acl.WRITE, 'w');
            appendPermission(text, entry, Acl.ADMIN, 'a');
        }
        return text.toString();
    }

    /**
     * Returns the id without any secret. The server ignores the id of the scheme {@code auth}, but many users write {@code user:password}
     * there. The ids of unknown schemes are hidden too, because rejected ACL entries are also logged. Such an entry may have a bare
     * password as its id, or a misspelt scheme.
     */
    private String redactedId(AuthId id) {
        String scheme = String.valueOf(id.scheme());
        if (id.id() == null
                || id.id().isEmpty()
                || SCHEMES_WITHOUT_SECRETS.contains(scheme)
                || customSchemes.contains(scheme)) {
            return id.id();
        }
        boolean hasUser = (DIGEST_SCHEME.equals(scheme) || AUTH_SCHEME.equals(scheme))
                && id.id().contains(":");
        // userName returns the whole id unless the scheme is digest and enabled, so remove the password here.
        return hasUser ? userName.apply(id).split(":", 2)[0] + ":x" : "x";
    }

    private static void appendPermission(StringBuilder text, Acl entry, int permission, char letter) {
        if ((entry.perms() & permission) != 0) {
            text.append(letter);
        }
    }

    /** Returns the names of the client's identities, newest first. The address comes last, because it is the least informative. */
    private String users(List<AuthId> identities) {
        StringBuilder users = new StringBuilder();
        for (int i = identities.size() - 1; i >= 0; i--) {
            String name = userName.apply(identities.get(i));
            if (name != null && !name.isEmpty()) {
                users.append(users.isEmpty() ? "" : ",").append(name);
            }
        }
        return users.toString();
    }

    private static String ip(WriteRequest request) {
        for (AuthId identity : request.identities()) {
            if (IP_SCHEME.equals(identity.scheme())) {
                return identity.id();
            }
        }
        return null;
    }
}
