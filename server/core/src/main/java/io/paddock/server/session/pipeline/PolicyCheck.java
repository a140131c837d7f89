package io.paddock.server.session.pipeline;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiHeader;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.TryRemove;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.NodeReads;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.password.SessionPasswords;
import io.paddock.server.tree.Tree;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks each request against the access policy when it arrives. A request needs a <em>grant</em>: a rule of the policy that gives one of
 * the client's identities permissions on a subtree.
 *
 * <p>The leader may not have the policy, so a write without a grant is never sent to the leader. Such a write is ordered like a read
 * instead, and gets its response from {@link #refuse}. Reads without a grant are refused later, by {@link NodeReads}.
 *
 * <p>A client is <em>audited</em> if the access policy does not restrict it, but only records what enforcement would refuse.
 *
 * <p>Owned by the event loop.
 */
public final class PolicyCheck {
    /** A version that no znode has in practice, because reaching it takes 2^32 - 2 writes. */
    private static final int UNUSED_VERSION = -2;

    private final Tree tree;
    private final ReadGate treeLock;
    private final SessionPasswords passwords;
    private final ClientGrants clients;
    /** Null without a policy. */
    private final PolicyGuard guard;

    private Policy policyOfLastSweep;

    public PolicyCheck(Tree tree, ReadGate treeLock, SessionPasswords passwords, ClientGrants clients) {
        this.tree = tree;
        this.treeLock = treeLock;
        this.passwords = passwords;
        this.clients = clients;
        this.guard = clients.guard();
    }

    /**
     * Returns the grants to check a read against when it is served. Returns {@link Grants#ALL} if the grants are unchanged since they
     * allowed the read on arrival, which saves a second check.
     */
    Grants grantsOf(Request read) {
        Grants current = clients.of(read);
        return current.equals(read.allowedBy()) ? Grants.ALL : current;
    }

    /**
     * Returns true if the client's network is allowed. The transport already checks new sockets, and reports them in audit mode. This
     * second check covers the web console, and a policy reload during a TLS handshake.
     */
    public boolean admits(Connection connection) {
        if (guard == null) {
            return true;
        }
        clients.subject(connection); // Records the connection's initial grants.
        return !guard.policy().isEnforced() || guard.checkNetwork(connection.identities());
    }

    /** Returns the connections whose networks are no longer allowed, if the policy was reloaded since the last call. */
    public List<Connection> excluded(Set<Connection> connections) {
        if (guard == null || guard.policy().equals(policyOfLastSweep)) {
            return List.of();
        }
        policyOfLastSweep = guard.policy();
        return connections.stream()
                .filter(connection -> !guard.checkNetwork(connection.identities()))
                .toList();
    }

    /** Returns the audited clients, except the web console, by their session IDs. Requires a policy. */
    public Map<Long, Subject> auditedSessions(Set<Connection> connections) {
        Map<Long, Subject> audited = new TreeMap<>();
        for (Connection connection : connections) {
            if (connection.sessionId() != 0 && clients.subject(connection).countsForDraft()) {
                audited.put(connection.sessionId(), clients.subject(connection));
            }
        }
        return audited;
    }

    public void onRequest(Request request) {
        if (guard == null) {
            return;
        }
        Subject client = clients.subject(request.connection(), request.identities());
        if (request.type() == OpCode.CLOSE_SESSION) {
            Connection connection = request.connection();
            boolean isOwner = !connection.requests().isResumed() || passwords.protects(connection.sessionId());
            if (request.isWrite() && !isOwner && !client.granted().isUnrestricted()) {
                request.setSubject(client);
            }
            return;
        }
        ClientRequest body = request.body();
        if (body == null || request.decision() != null) {
            return;
        }
        request.setSubject(client);
        boolean allowed = guard.check(client, body);
        if (body instanceof Multi multi) {
            allowed = checkParts(client, multi.ops());
        } else if (body instanceof MultiRead multi) {
            checkParts(client, multi.ops());
        } else if (body instanceof SetWatches set) {
            Stream.of(set.data(), set.exist(), set.child(), set.persistent(), set.recursive())
                    .forEach(paths -> paths.forEach(path -> guard.check(client, Action.RESTORE_WATCH, path)));
        }
        if (!request.connection().requests().isResumed()) {
            guard.onRequestOfNewSession(client);
        }
        if (!allowed && request.isWrite()) {
            request.markAsRefusedWrite();
        } else if (!allowed && !NodeReads.serves(body)) {
            request.decide(ErrorCode.NO_AUTH, Request.ZXID_OF_TREE, false);
        } else if (allowed && isDecidedByItsPath(request.type())) {
            request.setAllowedBy(client.enforced());
        }
    }

    /** Returns true if a grant for the path allows the whole response. The responses to other reads may be filtered or masked. */
    private static boolean isDecidedByItsPath(OpCode op) {
        return op == OpCode.GET_DATA || op == OpCode.EXISTS || op == OpCode.GET_CHILDREN || op == OpCode.GET_CHILDREN2;
    }

    /** Returns true for a request that must not be submitted before {@link #mayClose} has allowed it. */
    static boolean isUncheckedClose(Request request) {
        return request.type() == OpCode.CLOSE_SESSION && request.isWrite() && request.subject() != null;
    }

    /**
     * Returns true if the client may close the session. Without a session secret, any client can resume another client's session, and could
     * delete that client's ephemeral znodes by closing it. So the client needs a grant for each of these znodes. Grants from before a
     * policy reload count too, so that a mistake in the policy does not leave a distributed lock held. Requires the tree lock.
     */
    boolean mayClose(Request close) {
        Subject client = close.subject();
        close.setSubject(null);
        Grants earlier = client.isAudited() ? client.granted() : client.initiallyEnforced();
        return tree.ephemeralsOf(close.connection().sessionId()).stream()
                .allMatch(path -> mayOwn(earlier, path)
                        || mayOwn(client.granted(), path)
                        || guard.check(client, Action.DELETE, path));
    }

    private static boolean mayOwn(Grants grants, Path ephemeral) {
        return grants.allows(Action.CREATE, ephemeral) || grants.allows(Action.DELETE, ephemeral);
    }

    /**
     * Like {@link #mayClose}, but takes the tree lock itself. Used for a client that has disconnected, because the loop will not process
     * its requests again. Call without the tree lock.
     */
    boolean mayCloseAfterDisconnect(Request close) {
        treeLock.enter();
        try {
            return treeLock.isOpen() && mayClose(close);
        } finally {
            treeLock.leave();
        }
    }

    private boolean checkParts(Subject client, List<ClientRequest> ops) {
        boolean allowed = true;
        for (int i = 0; i < ops.size(); i++) {
            allowed &= guard.check(client, ops.get(i)) || becomesCheck(client.enforced(), ops.get(i));
        }
        return allowed;
    }

    /**
     * Returns true if this operation of a multi is replaced by a check. This applies to ClickHouse Keeper's createIfNotExists and tryRemove
     * on an ancestor of the client's subtree. They have no grant, but normally succeed without changing anything, so the rest of the multi
     * must run.
     */
    private static boolean becomesCheck(Grants grants, ClientRequest op) {
        return op.usesKeeperExtension() && !grants.allows(op) && grants.tolerates(op);
    }

    /**
     * Returns the request to send to the leader, with some Keeper operations {@linkplain #becomesCheck replaced by checks}. A check changes
     * nothing, even if the ancestor has been deleted or emptied meanwhile.
     */
    static ClientRequest bodyToSubmit(Request write) {
        if (write.subject() == null || !(write.body() instanceof Multi multi) || !multi.usesKeeperExtension()) {
            return write.body();
        }
        return new Multi(multi.ops().stream()
                .map(op -> becomesCheck(write.subject().enforced(), op) ? asCheck(op) : op)
                .toList());
    }

    private static ClientRequest asCheck(ClientRequest op) {
        return op instanceof Create ? new CheckVersion(op.path(), -1) : new CheckNotExists(op.path(), UNUSED_VERSION);
    }

    /** Writes the body of the response to a refused write, unless the result is an error. Requires the tree lock. */
    ErrorCode refuse(Request write, WireOutput out) {
        Subject client = write.subject();
        if (!(write.body() instanceof Multi multi)) {
            ErrorCode err = resultOf(client, write.body());
            if (err == ErrorCode.OK && write.body() instanceof Create create) {
                out.path(create.path());
            }
            return err;
        }
        ErrorCode err = ErrorCode.OK;
        for (ClientRequest op : multi.ops()) {
            if (err != ErrorCode.OK) {
                err = ErrorCode.RUNTIME_INCONSISTENCY;
            } else if (!client.enforced().allows(op)) {
                err = resultOf(client, op);
            }
            MultiHeader.ofResult(OpCode.ERROR, err.code()).write(out);
            out.int32(err.code());
        }
        MultiHeader.CLOSING.write(out);
        return ErrorCode.OK;
    }

    private ErrorCode resultOf(Subject client, ClientRequest op) {
        Grants grants = client.enforced();
        if (!grants.tolerates(op)) {
            return ErrorCode.NO_AUTH;
        }
        int node = tree.find(op.path());
        if (op instanceof TryRemove) {
            return ErrorCode.OK;
        } else if (op instanceof Create && node != Tree.NONE) {
            return op.op() == OpCode.CREATE_IF_NOT_EXISTS ? ErrorCode.OK : ErrorCode.NODE_EXISTS;
        } else if (op instanceof Delete && node == Tree.NONE) {
            return ErrorCode.NO_NODE;
        } else if (op instanceof Delete && (tree.childCount(node) > 0 || !grants.allows(Action.LIST, op.path()))) {
            // NotEmpty is not returned if the client can see that the znode is empty, because a recursive delete
            // would then retry forever.
            return ErrorCode.NOT_EMPTY;
        }
        guard.onGrantNeeded(client, op);
        return ErrorCode.NO_AUTH;
    }
}
