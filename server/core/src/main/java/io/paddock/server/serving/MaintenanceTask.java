package io.paddock.server.serving;

import io.paddock.server.session.GradualClose;
import io.paddock.server.zab.LeaderTransfer;

/**
 * Runs one maintenance command: a planned stop, a drain, a shed or a leadership transfer. A <em>drain</em> moves all clients to other
 * servers and refuses new sessions. A <em>shed</em> moves a percentage of the clients.
 *
 * <p>A task has up to two phases. A {@link Handover} moves the leadership, and then a {@link GradualClose} closes connections, spread over
 * a time window.
 *
 * <p>The replica and the event loops do the work. The task has its own deadline for each phase, so that it completes even if they are
 * stalled. The caller starts one command, and then reports results and the current time until {@link #isDone} returns true. Owned by that
 * caller.
 */
public final class MaintenanceTask {

    /** The server operations that a task needs. No method waits for its result. */
    public interface Host {

        /** Runs the hand-over on the replica thread. Its result goes to {@link MaintenanceTask#onHandoverEnded}. */
        void startHandover(Handover handover);

        /** Logs the result of a hand-over. */
        void reportHandover(Handover.Result result, boolean stopping);

        /** Closes the listening sockets of the client port. */
        void stopListening();

        int connections();

        /** Closes this percentage of the connections within the window, and passes the number closed to {@link MaintenanceTask#onClosed}. */
        void closeConnections(String reason, int percent, long windowMs);
    }

    private enum Phase {
        HANDING_OVER,
        CLOSING,
        DONE
    }

    /** The interval between closing two connections. It is shortened if closing them all would exceed the maximum window. */
    private static final long SPACING_MS = 2;

    /** Keeps a stop well below the 10 s after which Docker kills a container. */
    private static final long STOP_WINDOW_MS_MAX = 2_000;

    private static final long COMMAND_WINDOW_MS_MAX = 10_000;

    /** The extra time after the window, in which the last connection waits for its responses and for its client to disconnect. */
    private static final long AFTER_WINDOW_MS = 2_000;

    private final long sid;
    private final DrainState drainState;
    private final Host host;

    private Phase phase = Phase.DONE;
    private long deadlineMs;
    private boolean stops;

    /** The label under which the metrics count the closed connections; null if the command closes none. */
    private String reason;

    private int percent = 100;
    private long closeTimeoutMs;

    private Handover.Result handover = Handover.Result.NOT_NEEDED;
    private int closed;
    private String closeFailure;

    public MaintenanceTask(long sid, DrainState drainState, Host host) {
        this.sid = sid;
        this.drainState = drainState;
        this.host = host;
    }

    /** Prepares a stop. Does nothing if the server has no quorum, or cannot keep its connections open through a leader change. */
    public void stop(boolean inQuorum, boolean leads, boolean keepsConnections, long nowMs) {
        if (inQuorum && keepsConnections) {
            stops = true;
            drainState.stop();
            moveClients("stop", leads, nowMs);
        }
    }

    public void drain(boolean leads, long nowMs) {
        drainState.drain();
        moveClients("drain", leads, nowMs);
    }

    public void shed(int share, long nowMs) {
        percent = share;
        moveClients("shed", false, nowMs);
    }

    /** Transfers the leadership to the given server, which may be {@link LeaderTransfer#ANY}. Closes no connections. */
    public void transfer(long successor, long nowMs) {
        phase = Phase.HANDING_OVER;
        deadlineMs = nowMs + Handover.TIMEOUT_MS;
        host.startHandover(new Handover(sid, successor, stops, deadlineMs));
    }

    /** Moves the clients to other servers. Any hand-over comes first, so that the clients do not reconnect during a leader change. */
    private void moveClients(String closeReason, boolean handsOver, long nowMs) {
        reason = closeReason;
        if (handsOver) {
            transfer(LeaderTransfer.ANY, nowMs);
        } else {
            startClosing(nowMs);
        }
    }

    /**
     * Called with the result of the hand-over. A stop or a drain continues even if the hand-over has failed. A result that arrives after
     * the deadline is ignored.
     */
    public void onHandoverEnded(Handover.Result result, long nowMs) {
        if (phase != Phase.HANDING_OVER) {
            return;
        }
        handover = result;
        phase = Phase.DONE;
        if (!result.equals(Handover.Result.NOT_NEEDED)) {
            host.reportHandover(result, stops);
        }
        if (reason != null) {
            startClosing(nowMs);
        }
    }

    private void startClosing(long nowMs) {
        if (stops) {
            host.stopListening();
        }
        long windowMsMax = stops ? STOP_WINDOW_MS_MAX : COMMAND_WINDOW_MS_MAX;
        long windowMs = Math.min(windowMsMax, SPACING_MS * host.connections() * percent / 100);
        phase = Phase.CLOSING;
        closeTimeoutMs = windowMs + AFTER_WINDOW_MS;
        deadlineMs = nowMs + closeTimeoutMs;
        host.closeConnections(reason, percent, windowMs);
    }

    public void onClosed(int connections) {
        if (phase == Phase.CLOSING) {
            closed = connections;
            phase = Phase.DONE;
        }
    }

    /** Checks whether the current phase has timed out. Call no later than {@link #deadlineMs}. */
    public void onTime(long nowMs) {
        if (nowMs < deadlineMs) {
            return;
        }
        if (phase == Phase.HANDING_OVER) {
            onHandoverEnded(Handover.Result.TIMED_OUT, nowMs);
        } else if (phase == Phase.CLOSING) {
            closeFailure = "Client connections are still closing after " + closeTimeoutMs
                    + " ms, because the server is overloaded";
            phase = Phase.DONE;
        }
    }

    public long deadlineMs() {
        return deadlineMs;
    }

    public boolean isDone() {
        return phase == Phase.DONE;
    }

    public Handover.Result handover() {
        return handover;
    }

    public int closed() {
        return closed;
    }

    /** Returns why some connections may still be open, or null. */
    public String closeFailure() {
        return closeFailure;
    }
}
