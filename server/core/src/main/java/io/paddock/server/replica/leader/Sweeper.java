package io.paddock.server.replica.leader;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Delete;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.ProposedTree;
import io.paddock.server.txn.WriteRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Asks for the deletion of containers that are empty and of TTL nodes whose time has passed (server semantics, section
 * 3). A candidate may wait for minutes, so it is judged again when its turn comes: a TTL node that was written meanwhile, or a new znode
 * of the same name, stays. Owned by the replica thread.
 */
final class Sweeper {

    private static final List<AuthId> NOBODY = List.of();

    /** Whatever the limit of a minute allows: no PING leaves during a step. */
    static final int CANDIDATES_PER_TICK = 1_000;

    /** Znodes that are looked at in one tick: about a millisecond, in which nothing is written. */
    static final int LOOKS_PER_TICK = 50_000;

    /** By number: a path of each of a million would hold up the writer. */
    private record Candidate(int node, long czxid) {}

    private final Tree tree;
    private final ProposedTree proposed;
    private final ReplicaOptions options;
    private final ArrayDeque<Candidate> candidates = new ArrayDeque<>();

    /** The present check continues at this znode number. {@link Tree#NONE} between two checks. */
    private int nextNumber = Tree.NONE;

    private long nextLookMs = Long.MIN_VALUE;
    private long nextDeletionMs;

    Sweeper(Tree tree, ProposedTree proposed, ReplicaOptions options) {
        this.tree = tree;
        this.proposed = proposed;
        this.options = options;
    }

    /** As {@link #deletePortion}. */
    boolean onTick(long nowMs, long wallMs, Consumer<WriteRequest> submit) {
        if (nextLookMs == Long.MIN_VALUE) {
            nextLookMs = nowMs + options.sweepIntervalMs();
        }
        if (candidates.isEmpty() && nextNumber == Tree.NONE && nowMs >= nextLookMs) {
            nextLookMs = nowMs + options.sweepIntervalMs();
            nextDeletionMs = nowMs;
            nextNumber = 0;
        }
        look(wallMs);
        return deletePortion(nowMs, wallMs, submit);
    }

    /** Call after {@link #onTick}. Returns the time until the next check or deletion. */
    long idleMs(long nowMs) {
        if (nextNumber != Tree.NONE) {
            return 0;
        }
        return (candidates.isEmpty() ? nextLookMs : nextDeletionMs) - nowMs;
    }

    /** Answers whether more could be deleted at once. */
    boolean deletePortion(long nowMs, long wallMs, Consumer<WriteRequest> submit) {
        int perMinute = options.sweepsPerMinuteMax();
        long pauseMs = perMinute < 0 ? 0 : 60_000L / Math.max(1, perMinute);
        for (int i = 0; i < CANDIDATES_PER_TICK && !candidates.isEmpty() && nowMs >= nextDeletionMs; i++) {
            Path path = pathIfStillDue(candidates.remove(), wallMs);
            if (path != null) {
                nextDeletionMs += pauseMs;
                Delete delete = new Delete(path, -1);
                submit.accept(new WriteRequest(null, 0, 0, OpCode.DELETE_CONTAINER, delete, NOBODY));
            }
        }
        return !candidates.isEmpty() && nowMs >= nextDeletionMs;
    }

    private void look(long wallMs) {
        for (int i = 0; i < LOOKS_PER_TICK && nextNumber != Tree.NONE; i++) {
            int node = tree.nextContainerOrTtlNode(nextNumber);
            nextNumber = node == Tree.NONE ? Tree.NONE : node + 1;
            if (node != Tree.NONE && isDue(node, wallMs)) {
                candidates.add(new Candidate(node, tree.czxid(node)));
            }
        }
    }

    /** Null too if a change of it is on its way: the next check sees what has come of that. */
    private Path pathIfStillDue(Candidate candidate, long wallMs) {
        if (!tree.isStill(candidate.node, candidate.czxid) || !isDue(candidate.node, wallMs)) {
            return null;
        }
        Path path = tree.path(candidate.node);
        return proposed.changes(path) ? null : path;
    }

    private boolean isDue(int node, long wallMs) {
        long owner = tree.owner(node);
        return tree.childCount(node) == 0
                && (EphemeralOwner.isContainer(owner)
                        ? isDone(node, wallMs)
                        : options.sweepTtlNodes() && EphemeralOwner.isTtl(owner) && isOver(node, wallMs));
    }

    private boolean isOver(int ttlNode, long wallMs) {
        return wallMs - tree.mtime(ttlNode) > EphemeralOwner.ttlMs(tree.owner(ttlNode));
    }

    private boolean isDone(int container, long wallMs) {
        long unusedMs = options.containerUnusedMsMax();
        return tree.cversion(container) > 0 || unusedMs > 0 && wallMs - tree.mtime(container) > unusedMs;
    }
}
