package io.paddock.client.session;

import io.paddock.client.DidNotHappenException;
import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;
import io.paddock.client.session.callback.CallbackFuture;
import io.paddock.client.session.callback.CallbackQueue;
import io.paddock.client.session.callback.ConnectionWaiters;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Publishes a session's state to the application and the recipes: it holds the state, and notifies the listeners and the callers that wait
 * for a connection. {@link Session} decides when the state changes. Owned by the I/O thread, except where a comment says otherwise.
 */
final class SessionStatus {

    private final SessionIdentity identity;
    private final CallbackQueue callbacks;
    private final CallbackQueue steps;
    private final ConnectionWaiters connectionWaiters;
    private final List<SessionListener> listeners;

    private volatile SessionState state = SessionState.CONNECTING;

    /** The state that the session enters when the server first responds on the open connection; null if no such change is pending. */
    private SessionState stateWhenServed;

    /** The time, by {@link Session#nowMs}, until which the session is known to be alive. */
    private volatile long confirmedUntilMs;

    /** True if the recipes were last notified that the session is unconfirmed, although its connection is open. */
    private boolean reportedUnconfirmed;

    private boolean over;

    /** Written before the last {@link #state}, so a thread that sees that state also sees the reason. */
    private volatile String endReason;

    SessionStatus(
            SessionIdentity identity, List<SessionListener> listeners, CallbackQueue callbacks, CallbackQueue steps) {
        this.identity = identity;
        this.listeners = new CopyOnWriteArrayList<>(listeners);
        this.callbacks = callbacks;
        this.steps = steps;
        this.connectionWaiters = new ConnectionWaiters(callbacks);
    }

    // ---- Methods that any thread may call.

    SessionState state() {
        return state;
    }

    /** The caller may add and remove listeners. */
    List<SessionListener> listeners() {
        return listeners;
    }

    /**
     * Returns whether a server has confirmed the session recently. The calling thread reads the clock, so the result is correct even if the
     * I/O thread is blocked.
     */
    boolean isConfirmed() {
        return Session.nowMs() - confirmedUntilMs <= 0;
    }

    /** Returns why the session has ended, as a clause for an error message. */
    String whyOver() {
        return endReason == null ? "the session is over: " + state : endReason;
    }

    /** Returns the failure of a call that comes after the end of the session. */
    DidNotHappenException endFailure() {
        return new DidNotHappenException(endError(state), OpCode.CREATE_SESSION, null, whyOver());
    }

    static ErrorCode endError(SessionState last) {
        return last == SessionState.AUTH_FAILED ? ErrorCode.AUTH_FAILED : ErrorCode.SESSION_EXPIRED;
    }

    // ---- State changes.

    void enter(SessionState next) {
        stateWhenServed = null;
        if (next == state) {
            return;
        }
        state = next;
        reportedUnconfirmed = false;
        for (SessionListener listener : listeners) {
            CallbackQueue queue = listener instanceof RecipeListener ? steps : callbacks;
            queue.add(() -> listener.onSession(next));
        }
    }

    /**
     * A server with a slow disk may restore the watches seconds after its connect response. Until then, the holder of a lock would not
     * learn that its znode is gone. A session with watches therefore counts as connected only after its first response or event.
     */
    void enterWhenServed(SessionState connected) {
        stateWhenServed = connected;
    }

    void onServed() {
        if (stateWhenServed != null) {
            enter(stateWhenServed);
            connectionWaiters.connected();
        }
    }

    /** Completes the future when the session is connected, or fails it when the session ends. */
    void completeWhenConnected(CallbackFuture<Void> future) {
        if (over) {
            future.completeExceptionally(endFailure());
        } else if (state.isConnected()) {
            callbacks.add(() -> future.complete(null));
            callbacks.publish();
        } else {
            connectionWaiters.add(future);
        }
    }

    // ---- Confirmation.

    /** Called when a server has accepted the connect request that was sent at {@code sentMs}. Earlier confirmations no longer count. */
    void onAccepted(long sentMs) {
        confirmedUntilMs = sentMs;
        onConfirmed(sentMs);
    }

    /**
     * Called when a server has responded to a request that was sent at {@code sentMs}. The time of the response proves nothing, because the
     * response may have waited in a buffer while this process was paused.
     */
    void onConfirmed(long sentMs) {
        long untilMs = sentMs + identity.timeoutMs() * 2L / 3;
        if (untilMs - confirmedUntilMs > 0) {
            confirmedUntilMs = untilMs;
        }
    }

    /**
     * Notifies the recipes when the session becomes unconfirmed, and when it is confirmed again. Events and late responses keep a
     * connection open, but do not show that the server receives the client's requests. Closing the connection instead would fail the
     * requests of a client that merely has a long pipeline.
     */
    void reportConfirmationChange() {
        if (state.isConnected() && reportedUnconfirmed == isConfirmed()) {
            reportedUnconfirmed = !reportedUnconfirmed;
            SessionState reported = reportedUnconfirmed ? SessionState.CONNECTING : state;
            for (SessionListener listener : listeners) {
                if (listener instanceof RecipeListener) {
                    steps.add(() -> listener.onSession(reported));
                }
            }
        }
    }

    // ---- The end.

    boolean isOver() {
        return over;
    }

    /** Marks the session as over. The listeners are notified only by {@link #enterLast}, after the calls and watches have ended. */
    void markOver(String why) {
        over = true;
        endReason = why;
    }

    void enterLast(SessionState last) {
        enter(last);
        connectionWaiters.ended(this::endFailure);
    }

    /** Closes a session that never started, and notifies no listener. The I/O thread has terminated, so {@link SessionInbox} holds a lock. */
    void closeUnstarted() {
        over = true;
        state = SessionState.CLOSED;
    }
}
