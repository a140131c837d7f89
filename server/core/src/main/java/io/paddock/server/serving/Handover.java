package io.paddock.server.serving;

import io.paddock.server.replica.Replica;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;

/**
 * A planned hand-over of the leadership. Starts a {@link LeaderTransfer}, and tracks it until this server follows the new leader (the
 * successor).
 *
 * <p>Owned by the replica thread. That thread works in steps: it processes pending events, and then applies what was committed.
 */
public final class Handover {

    /**
     * The timeout of the whole hand-over: {@link LeaderTransfer#TIMEOUT_MS} for the transfer, plus time for the successor to establish its
     * epoch.
     */
    static final long TIMEOUT_MS = LeaderTransfer.TIMEOUT_MS + 2_000;

    /**
     * The result of a hand-over.
     *
     * @param leader the new leader, or {@link Looking#NOBODY}
     * @param failure null if the hand-over has succeeded, or was not needed
     */
    public record Result(long leader, String failure) {

        static final Result NOT_NEEDED = new Result(Looking.NOBODY, null);
        static final Result TIMED_OUT = failed("this server did not join a new leader within " + TIMEOUT_MS + " ms");

        static Result failed(String reason) {
            return new Result(Looking.NOBODY, reason);
        }
    }

    private final long sid;
    private final long requested;
    private final boolean beforeStop;
    private final long deadlineMs;

    private LeaderTransfer transfer;

    /** Null until the hand-over has succeeded or failed. */
    private Result result;

    Handover(long sid, long requested, boolean beforeStop, long deadlineMs) {
        this.sid = sid;
        this.requested = requested;
        this.beforeStop = beforeStop;
        this.deadlineMs = deadlineMs;
    }

    /** Call once, within a step of the replica. */
    public void start(Replica replica, long nowMs) {
        EnsembleRole role = replica.role();
        long leader = leaderIn(role);
        if (nowMs >= deadlineMs) {
            result = Result.TIMED_OUT; // The command has already reported its failure.
        } else if (beforeStop && !(role instanceof Leading leading && leading.canLeaveAfterTransfer())) {
            result = Result.NOT_NEEDED; // If this server stops, the successor has no quorum.
        } else if (leader == Looking.NOBODY) {
            result = Result.failed("this server has no leader");
        } else if (leader == requested) {
            result = new Result(leader, null);
        } else if (leader != sid) {
            result = Result.failed("this server is not the leader; send the command to server " + leader);
        } else {
            transfer = replica.participation().transferLeadership(requested);
        }
    }

    /** Call after the step that started the hand-over, and after each later step. Returns null while the hand-over is in progress. */
    public Result afterStep(EnsembleRole role, long nowMs) {
        if (result == null) {
            result = resultIn(role);
        }
        return result == null && nowMs >= deadlineMs ? Result.TIMED_OUT : result;
    }

    private Result resultIn(EnsembleRole role) {
        long successor = transfer.successor();
        if (transfer.failure() != null) {
            return Result.failed(transfer.failure());
        } else if (successor == LeaderTransfer.ANY) {
            return role instanceof Leading ? null : Result.failed("this server lost its leadership for another reason");
        } else if (leaderIn(role) == successor) {
            return new Result(successor, null);
        }
        boolean isElecting = role instanceof Looking looking && looking.appointed() == Looking.NOBODY;
        return isElecting || role.serves()
                ? Result.failed(
                        "this server resigned, but could not join server " + successor + "; an election decides")
                : null;
    }

    private long leaderIn(EnsembleRole role) {
        if (role instanceof InSync learner) {
            return learner.leaderSid();
        }
        return role instanceof Leading ? sid : Looking.NOBODY;
    }
}
