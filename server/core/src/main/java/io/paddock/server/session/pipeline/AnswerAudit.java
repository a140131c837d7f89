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
 * Reports responses that enforcement would change although {@link PolicyCheck} does not refuse the request. These are responses with masked
 * hashes or hidden paths, and {@linkplain Grants#tolerates tolerated} writes whose result differs from the substitute result under
 * enforcement (A7). Owned by the event loop.
 */
public final class AnswerAudit {
    /** An operation of a multi that enforcement would replace with a check of its znode. */
    private record Check(Subject client, List<AuthId> identities, ClientRequest op) {}

    private final PolicyGuard guard;
    private final Tree tree;
    private final ReadGate gate;
    private final AclRules acls;
    private final List<Check> checks = new ArrayList<>();

    /** Without a policy, the guard is null and no request has a subject. */
    public AnswerAudit(PolicyGuard guard, Tree tree, ReadGate gate, AclRules acls) {
        this.guard = guard;
        this.tree = tree;
        this.gate = gate;
        this.acls = acls;
    }

    private static boolean isAudited(Request request) {
        return request.subject() != null && request.subject().isAudited();
    }

    /** Audits a successful read by its response body, because the tree may have changed since the replica looked up the read. */
    void onRead(Request read, byte[] body, int from, int to) {
        if (!isAudited(read)) {
            return;
        }
        Grants grants = read.subject().granted();
        if (read.body() instanceof GetAcl get && grants.allows(get)) {
            List<Acl> shown = Acl.readList(new WireInput(body, from, to));
            if (!grants.masked(shown, get.path()).equals(shown)) {
                guard.onAnswerWouldChange(read.subject(), Action.ADMIN, get.path());
            }
        } else if (read.body() instanceof GetEphemerals) {
            WireInput in = new WireInput(body, from, to);
            for (int left = in.int32(); left > 0; left--) {
                onCreatedShown(read, in.path());
            }
        }
    }

    /** Called when the response to this request repeats the outcome of an earlier write. */
    void onOutcomeShown(Request read, Outcome outcome) {
        if (isAudited(read) && outcome.parts() != null) {
            outcome.parts().forEach(part -> onOutcomeShown(read, part));
        } else if (isAudited(read) && outcome.path() != null) {
            onCreatedShown(read, outcome.path());
        }
    }

    private void onCreatedShown(Request read, Path path) {
        if (!read.subject().granted().showsCreated(path)) {
            guard.onAnswerWouldChange(read.subject(), Action.EXISTS, path);
        }
    }

    /** Called when this server has decided the request without the leader, as the eager ACL check does when it refuses a write. */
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
        } else if (client.isAudited() && !isLikeSubstitute(write.body(), outcome)) {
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
                // Enforcement fails the multi here, and does not see what its earlier operations would have done.
                boolean mayHaveBeenEmpty =
                        op instanceof Delete && i > 0 && client.granted().allows(Action.LIST, op.path());
                if (mayHaveBeenEmpty || !isLikeSubstitute(op, part)) {
                    guard.onGrantNeeded(client, op);
                }
                return;
            }
            boolean rolledBack = part.type() == OpCode.ERROR && part.err() == 0;
            if (isLikeSubstitute(op, part) || (rolledBack && (op instanceof Create || !client.isAudited()))) {
                if (client.isAudited()) {
                    checks.add(new Check(client, write.identities(), op));
                }
            } else if (part.err() != ErrorCode.RUNTIME_INCONSISTENCY.code()) {
                guard.onGrantNeeded(client, op);
            }
        }
    }

    /** Whether {@link PolicyCheck#refuse} would have given a tolerated write this outcome too. */
    private static boolean isLikeSubstitute(ClientRequest op, Outcome outcome) {
        if (op.usesKeeperExtension()) {
            return outcome.type() == OpCode.CHECK;
        }
        return op instanceof Create
                ? outcome.err() == ErrorCode.NODE_EXISTS.code()
                : outcome.err() == ErrorCode.NO_NODE.code() || outcome.err() == ErrorCode.NOT_EMPTY.code();
    }

    /** Reports the checks that would have failed. Call without the tree lock. */
    public void finishChecks() {
        if (checks.isEmpty()) {
            return;
        }
        gate.enter();
        try {
            checks.removeIf(check -> !gate.isOpen() || passes(check));
        } finally {
            gate.leave();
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
