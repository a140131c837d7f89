package io.paddock.server.runtime.member;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.paddock.server.admin.MaintenanceFailure;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs one {@link LeaderTransfer} on the replica thread, and waits until this server follows the successor. Owned by the thread that waits. */
final class Handover {

    /** The transfer may take {@link LeaderTransfer#TIMEOUT_MS}. The rest is for the successor to establish its epoch. */
    static final long TIMEOUT_MS = LeaderTransfer.TIMEOUT_MS + 2_000;

    private static final long POLL_MS = 2;

    private final ReplicaThread replicaThread;
    private final long sid;
    private final long deadlineNanos = System.nanoTime() + MILLISECONDS.toNanos(TIMEOUT_MS);

    Handover(ReplicaThread replicaThread, long sid) {
        this.replicaThread = replicaThread;
        this.sid = sid;
    }

    /** Returns true if this server leads, and a successor would keep its quorum when this server stops. */
    boolean canLeaveAfterTransfer() throws InterruptedException, MaintenanceFailure {
        return onReplica(replica -> replica.role() instanceof Leading leading && leading.canLeaveAfterTransfer());
    }

    /** Returns the new leader. If the requested server leads already, nothing changes. */
    long transferTo(long requested) throws InterruptedException, MaintenanceFailure {
        long leader = onReplica(replica -> leaderIn(replica.role()));
        if (leader == Looking.NOBODY) {
            throw new MaintenanceFailure("this server has no leader");
        } else if (leader == requested) {
            return leader;
        } else if (leader != sid) {
            throw new MaintenanceFailure("this server is not the leader; send the command to server " + leader);
        }
        LeaderTransfer transfer = onReplica(replica -> replica.participation().transferLeadership(requested));
        while (true) {
            String failure = onReplica(replica -> failureOf(transfer, replica.role()));
            if (failure != null) {
                throw new MaintenanceFailure(failure);
            } else if (onReplica(replica -> isFollowingSuccessor(transfer, replica.role()))) {
                return onReplica(replica -> transfer.successor());
            }
            Thread.sleep(POLL_MS);
        }
    }

    private long leaderIn(EnsembleRole role) {
        if (role instanceof InSync learner) {
            return learner.leaderSid();
        }
        return role instanceof Leading ? sid : Looking.NOBODY;
    }

    private static boolean isFollowingSuccessor(LeaderTransfer transfer, EnsembleRole role) {
        return role instanceof InSync learner && learner.leaderSid() == transfer.successor();
    }

    private static String failureOf(LeaderTransfer transfer, EnsembleRole role) {
        if (transfer != null && transfer.failure() != null) {
            return transfer.failure();
        } else if (transfer == null || transfer.successor() == LeaderTransfer.ANY) {
            return transfer != null && role instanceof Leading
                    ? null
                    : "this server lost its leadership for another reason";
        }
        boolean elects = role instanceof Looking looking && looking.appointed() == Looking.NOBODY;
        return elects || (role.serves() && !isFollowingSuccessor(transfer, role))
                ? "this server resigned, but could not join server " + transfer.successor() + "; an election decides"
                : null;
    }

    private <T> T onReplica(Function<Replica, T> action) throws InterruptedException, MaintenanceFailure {
        try {
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos > 0) {
                return replicaThread.ask(action).get(leftNanos, NANOSECONDS);
            }
        } catch (ExecutionException | TimeoutException late) {
            // Reported below.
        }
        throw new MaintenanceFailure("this server did not join a new leader within " + TIMEOUT_MS + " ms");
    }
}
