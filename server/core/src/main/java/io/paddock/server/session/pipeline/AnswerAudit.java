package io.paddock.server.session.pipeline;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.Multi;
import io.paddock.common.wire.WireInput;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.session.connection.Request;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the responses to audited clients that would change if the access policy were enforced. A client is <em>audited</em> if the access
 * policy does not restrict it, but only records what enforcement would refuse. The audit must find every such response (simulation
 * invariant A7).
 *
 * <p>{@link PolicyCheck} finds the requests that would be refused. This class covers the remaining cases:
 *
 * <ul>
 *   <li>A response contains password hashes or paths that enforcement would hide.
 *   <li>A {@linkplain Grants#tolerates tolerated} write has a different result than it would have under enforcement. A tolerated write is a
 *       create or delete without a grant, typically of an ancestor of the client's own subtree. Enforcement does not execute it, but may
 *       return a harmless result such as NodeExists.
 * </ul>
 *
 * <p>Owned by the event loop.
 */
public final class AnswerAudit {
    /**
     * An operation of a multi that enforcement would replace with a check operation on the same znode. {@link #finishChecks} evaluates that
     * check later.
     */
    private record Check(Subject client, List<AuthId> identities, ClientRequest op) {}

    private final PolicyGuard guard;
    private final Tree tree;
    private final ReadGate treeLock;
    private final AclRules acls;
    private final List<Check> checks = new ArrayList<>();

    /** Without a policy, the guard is null and no request has a subject. */
    public AnswerAudit(PolicyGuard guard, Tree tree, ReadGate treeLock, AclRules acls) {
        this.guard = guard;
        this.tree = tree;
        this.treeLock = treeLock;
        this.acls = acls;
    }

    private static boolean isAudited(Request request) {
        return request.subject() != null && request.subject().isAudited();
    }

    /**
     * Audits a successful read. This inspects the response body instead of the tree, because the tree may have changed since the read was
     * served.
     */
    void onRead(Request read, byte[] body, int from, int to) {
        if (!isAudited(read)) {
            return;
        }
        Grants grants = read.subject().granted();
        if (read.body() instanceof GetAcl get && grants.allows(get)) {
            List<Acl> returnedAcl = Acl.readList(new WireInput(body, from, to));
            if (!grants.masked(returnedAcl, get.path()).equals(returnedAcl)) {
                guard.onAnswerWouldChange(read.subject(), Action.ADMIN, get.path());
            }
        } else if (read.body() instanceof GetEphemerals) {
            WireInput in = new WireInput(body, from, to);
            for (int left = in.int32(); left > 0; left--) {
                auditCreatedPath(read, in.path());
            }
        }
    }

    /** Audits a getWriteResult request, whose response contains the outcome of an earlier write. */
    void auditReportedOutcome(Request read, Outcome outcome) {
        if (isAudited(read) && outcome.parts() != null) {
            outcome.parts().forEach(part -> auditReportedOutcome(read, part));
        } else if (isAudited(read) && outcome.path() != null) {
            auditCreatedPath(read, outcome.path());
        }
    }

    private void auditCreatedPath(Request read, Path path) {
        if (!read.subject().granted().showsCreated(path)) {
            guard.onAnswerWouldChange(read.subject(), Action.EXISTS, path);
        }
    }

    /**
     * Called when this server has determined the result of a request without the leader, as {@link EagerAclCheck} does when it refuses a
     * write.
     */
    void onDecided(Request request) {
        if (isAudited(request) && request.decision().err() == ErrorCode.NO_AUTH && request.body() != null) {
            List<ClientRequest> ops = request.body() instanceof Multi multi ? multi.ops() : List.of(request.body());
            ops.forEach(op -> guard.onGrantNeeded(request.subject(), op));
        }
    }

    void onWritten(Request write, Outcome outcome) {
        Subject client = write.subject();
        if (client == null
                || outcome.err() == ErrorCode.SESSION_EXPIRED.code()
                || outcome.err() == ErrorCode.SESSION_MOVED.code()) {
            return;
        }
        if (write.body() instanceof Multi multi && outcome.parts() != null) {
            onMulti(write, multi.ops(), outcome.parts());
        } else if (client.isAudited() && !matchesEnforcedResult(write.body(), outcome)) {
            guard.onGrantNeeded(client, write.body());
        }
    }

    private void onMulti(Request write, List<ClientRequest> ops, List<Outcome> parts) {
        Subject client = write.subject();
        for (int i = 0; i < Math.min(ops.size(), parts.size()); i++) {
            ClientRequest op = ops.get(i);
            Outcome part = parts.get(i);
            if (client.granted().allows(op) || !client.granted().tolerates(op)) {
                continue;
            }
            if (!op.usesKeeperExtension()) {
                // Enforcement would fail the multi at this operation. It would use the tree as it was before the multi,
                // and so ignore the effects of the earlier operations.
                boolean mayHaveBeenEmpty =
                        op instanceof Delete && i > 0 && client.granted().allows(Action.LIST, op.path());
                if (mayHaveBeenEmpty || !matchesEnforcedResult(op, part)) {
                    guard.onGrantNeeded(client, op);
                }
                return;
            }
            boolean rolledBack = part.type() == OpCode.ERROR && part.err() == 0;
            if (matchesEnforcedResult(op, part) || (rolledBack && (op instanceof Create || !client.isAudited()))) {
                if (client.isAudited()) {
                    checks.add(new Check(client, write.identities(), op));
                }
            } else if (part.err() != ErrorCode.RUNTIME_INCONSISTENCY.code()) {
                guard.onGrantNeeded(client, op);
            }
        }
    }

    /** Returns true if a tolerated write would have had the same outcome under enforcement; see {@link PolicyCheck#refuse}. */
    private static boolean matchesEnforcedResult(ClientRequest op, Outcome outcome) {
        if (op.usesKeeperExtension()) {
            return outcome.type() == OpCode.CHECK;
        }
        return op instanceof Create
                ? outcome.err() == ErrorCode.NODE_EXISTS.code()
                : outcome.err() == ErrorCode.NO_NODE.code() || outcome.err() == ErrorCode.NOT_EMPTY.code();
    }

    /** Evaluates the recorded {@link Check}s, and reports those that would have failed. Call without the tree lock. */
    public void finishChecks() {
        if (checks.isEmpty()) {
            return;
        }
        treeLock.enter();
        try {
            checks.removeIf(check -> !treeLock.isOpen() || passes(check));
        } finally {
            treeLock.leave();
        }
        checks.forEach(check -> guard.onGrantNeeded(check.client, check.op));
        checks.clear();
    }

    private boolean passes(Check check) {
        int node = tree.find(check.op.path());
        return node == Tree.NONE
                ? !(check.op instanceof Create)
                : acls.allows(tree.acl(node), Acl.READ, check.identities);
    }
}
