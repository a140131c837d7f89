package io.paddock.client.session;

import io.paddock.client.ClientException;
import io.paddock.client.ClientOptions;
import io.paddock.client.ConnectString;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.SessionInfo;
import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;
import io.paddock.client.Watcher;
import io.paddock.client.session.callback.CallbackFuture;
import io.paddock.client.session.callback.CallbackQueue;
import io.paddock.client.session.callback.ConnectionWaiters;
import io.paddock.client.session.codec.Chroot;
import io.paddock.client.transport.ClientLoop;
import io.paddock.client.transport.SharedLoop;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.WatchType;
import io.paddock.common.tracking.WriteLedger;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the lifecycle of a client's session: its states, its expiry and its end. The {@link Connector} chooses the server, and the
 * {@link Dispatcher} sends the requests.
 *
 * <p>Owned by the I/O thread, except where a comment says otherwise.
 */
final class Session {

    /** Even a session with a long timeout sends a heartbeat this often. */
    static final long PING_MS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final ClientOptions options;
    private final ClientLoop loop;
    private final Chroot chroot;
    private final CallbackQueue callbacks;

    /** The callback queue of the recipes, which must not wait for the application's callbacks. */
    private final CallbackQueue steps;

    private final Connector connector;
    private final SessionWatches watches;
    private final Dispatcher dispatcher;
    private final ConnectionWaiters connectionWaiters;

    /** Used by any thread. */
    private final Outbox outbox = new Outbox();

    /** Used by any thread. */
    private final List<SessionListener> listeners;

    /** Written by the I/O thread, read by any thread. */
    private volatile SessionState state = SessionState.CONNECTING;

    /** The time, by {@link #nowMs}, until which the session is known to be alive. Written by the I/O thread, read by any thread. */
    private volatile long confirmedUntilMs;

    private final SessionIdentity identity;
    private final Silence silence;
    private final Ticker ticker;
    private final ConnectFailures connectFailures = new ConnectFailures(LOG::warn);

    /** The state that the session enters when the server first responds on the open connection; null if no such change is pending. */
    private SessionState stateWhenServed;

    /** True once SASL authentication has succeeded. */
    private boolean loggedIn;

    /** True if the recipes were last notified that the session is unconfirmed, although its connection is open. */
    private boolean reportedUnconfirmed;

    private boolean over;
    /** Why the session has ended. Written by the I/O thread before {@link #state}, read by any thread. */
    private volatile String endReason;

    private boolean abandoned;
    private Call<Void> closing;
    private ScheduledFuture<?> closeTimeout;

    /** Completes the future of the call that ends the session. */
    private Runnable reportClosed = () -> {};

    private final SessionEnd end;

    Session(ClientOptions options) {
        this.options = options;
        this.loop = options.loop() == null ? SharedLoop.acquire() : options.loop();
        this.chroot = new Chroot(options.connectString().chroot());
        this.steps = new CallbackQueue(loop.recipePool(), loop.recipePool(), null);
        this.callbacks = new CallbackQueue(
                options.callbackExecutor() == null ? loop.workerPool() : options.callbackExecutor(),
                loop.workerPool(),
                steps);
        this.watches = new SessionWatches(chroot, callbacks, steps);
        this.listeners = new CopyOnWriteArrayList<>(options.listeners());
        this.identity = new SessionIdentity(options);
        this.silence = new Silence(identity);
        this.ticker = new Ticker(loop.executor(), this::onTick);
        this.connectionWaiters = new ConnectionWaiters(callbacks);
        this.connector = new Connector(this, options, identity);
        this.dispatcher = new Dispatcher(options, loop.executor(), callbacks, watches);
        this.end = new SessionEnd(loop, callbacks, steps, this::endWithLoop);
    }

    /** Starts to connect. Called by the thread that created the session. */
    void start() {
        execute(() -> {
            end.join();
            if (!over) {
                silence.heardAt(nowMs());
                ticker.set(identity.timeoutMs());
                connector.attempt();
            }
        });
    }

    // ---- Methods that any thread may call.

    ClientOptions options() {
        return options;
    }

    ClientLoop loop() {
        return loop;
    }

    Chroot chroot() {
        return chroot;
    }

    CallbackQueue callbacks() {
        return callbacks;
    }

    SessionState state() {
        return state;
    }

    CallbackQueue steps() {
        return steps;
    }

    /** Runs the task in the application's callback queue, after the callbacks that are already queued. */
    void callBack(Runnable task) {
        execute(() -> {
            callbacks.add(task::run);
            callbacks.publish();
        });
    }

    /**
     * Returns whether a server has confirmed the session recently. The calling thread reads the clock, so the result is correct even if the
     * I/O thread is blocked.
     */
    boolean isConfirmed() {
        return nowMs() - confirmedUntilMs <= 0;
    }

    SessionInfo info() {
        return identity.info();
    }

    List<SessionListener> listeners() {
        return listeners;
    }

    boolean serverLacks(OpCode op) {
        return dispatcher.lacks(op);
    }

    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Passes a call to the I/O thread. */
    void submit(Call<?> call) {
        if (outbox.push(call)) {
            try {
                loop.executor().execute(this::acceptAll);
            } catch (RejectedExecutionException e) {
                failAllWithoutLoop();
            }
        }
    }

    /** Completes when connected, or fails when the session ends. */
    CallbackFuture<Void> connected() {
        CallbackFuture<Void> future = new CallbackFuture<>(callbacks);
        execute(() -> {
            if (over) {
                future.completeExceptionally(ended());
            } else if (state.isConnected()) {
                callbacks.add(() -> future.complete(null));
                callbacks.publish();
            } else {
                connectionWaiters.add(future);
            }
        });
        return future;
    }

    /** Removes watches locally, without a request to the server. Fails with the given exception if there are no such watches. */
    CallbackFuture<Void> forgetWatches(String path, WatchType type, ClientException noWatchesFailure) {
        CallbackFuture<Void> future = new CallbackFuture<>(callbacks);
        execute(() -> {
            if (over) {
                future.completeExceptionally(ended());
                return;
            }
            boolean removed = watches.removeAll(path, type);
            callbacks.add(() -> {
                if (removed) {
                    future.complete(null);
                } else {
                    future.completeExceptionally(noWatchesFailure);
                }
            });
            callbacks.publish();
        });
        return future;
    }

    /** Removes one one-shot watcher locally, without a request to the server. */
    void forgetWatcher(String path, Watcher watcher) {
        execute(() -> watches.table().forget(path, watcher));
    }

    void updateServers(ConnectString update) {
        execute(() -> connector.updateServers(update));
    }

    void followMembers(ConnectString members) {
        execute(() -> connector.followMembers(members));
    }

    SessionEnd end() {
        return end;
    }

    /** Closes the client without closing the session. The server expires the session after its timeout. */
    void abandon(Runnable done) {
        execute(() -> {
            abandoned = true;
            if (over) {
                callbacks.add(done::run);
            } else {
                reportClosed = done;
                finish(SessionState.CLOSED, "the client was closed");
            }
            callbacks.publish();
        });
    }

    private void execute(Runnable task) {
        try {
            loop.executor().execute(task);
        } catch (RejectedExecutionException e) {
            runWithoutLoop(task);
        }
    }

    /**
     * Runs the task on the calling thread, because the loop has terminated. The loop has closed every session that started on it. A session
     * that never started is closed here.
     */
    private synchronized void runWithoutLoop(Runnable task) {
        if (!over) {
            over = true;
            state = SessionState.CLOSED;
            end.leave();
        }
        task.run();
    }

    /** Fails the calls in the outbox on the calling thread, because the loop has terminated and cannot do so. */
    private synchronized void failAllWithoutLoop() {
        for (Call<?> call = outbox.takeAll(); call != null; call = call.next) {
            var unused = call.failedAtOnce(ErrorCode.SESSION_EXPIRED, "the client is closed");
        }
    }

    // ---- Requests.

    private void acceptAll() {
        long nowMs = nowMs();
        Call<?> call = outbox.takeAll();
        while (call != null) {
            Call<?> following = call.next;
            call.next = null;
            call.onAccepted();
            if (over) {
                call.settleUnsent(endError(state), whyOver());
            } else {
                dispatcher.accept(call, nowMs);
            }
            call = following;
        }
        dispatcher.pump();
    }

    WriteLedger<Call<?>> ledger() {
        return dispatcher.ledger();
    }

    int serverCount() {
        return connector.serverCount();
    }

    void onWritable() {
        dispatcher.pump();
    }

    void onResponse(Call<?> call, int code, long zxid, WireInput body) {
        if (call.op() == OpCode.CLOSE_SESSION) {
            finish(SessionState.CLOSED, "the client was closed");
            return;
        }
        dispatcher.onResponse(call, code, zxid, body);
        if (code == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code()) {
            onAuthRefused(code);
        }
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

    void onZxid(long zxid) {
        identity.onZxid(zxid);
    }

    // ---- Watches.

    SessionWatches watches() {
        return watches;
    }

    void onWatchesSet(int code, boolean nothingMissed) {
        if (code == ErrorCode.QUOTA_EXCEEDED.code()) {
            // The server closes the connection, and the next connection restores all watches.
            LOG.warn(
                    "The server has no memory for this session's watches (maxClientStateBytes); the client reconnects.");
            return;
        }
        watches.onReset(nothingMissed);
        if (code == ErrorCode.NO_AUTH.code()) {
            LOG.warn("The server's access policy has dropped watch events; the watchers get EVENTS_MISSED.");
            watches.onEventsLost();
        } else if (code != 0) {
            LOG.warn("The server failed to restore the watches (error {}); events will be missed.", code);
        }
    }

    // ---- The connection.

    void writeConnectRequest(WireOutput out) {
        ConnectRequest request = identity.connectRequest(watches.lastZxid());
        if (options.writesTracked()) {
            ledger().writeConnectRequest(request, out);
        } else {
            request.write(out);
        }
    }

    void onConnectResponse(Link from, ConnectResponse response, long requestSentMs) {
        if (response.isRefusal()) {
            if (identity.isResumable()) {
                expire("the server " + from.server() + " does not know it any more");
            } else {
                from.close("it refused a new session");
            }
            return;
        }
        identity.onConnected(response, from.address());
        confirmedUntilMs = requestSentMs;
        onConfirmed(requestSentMs);
        if (options.sasl() == null) {
            onReady(from, response);
        } else {
            from.logIn(options.sasl(), () -> onReady(from, response));
        }
    }

    private void onReady(Link from, ConnectResponse response) {
        silence.onConnected(nowMs());
        connectFailures.clear();
        connector.onConnected(response.readOnly());
        loggedIn = options.sasl() != null;
        ticker.set(identity.timeoutMs());
        LOG.info(
                "Connected to {}: session {}, timeout {} ms{}.",
                from.server(),
                identity.name(),
                identity.timeoutMs(),
                response.readOnly() ? ", read-only" : "");
        dispatcher.onConnected(from, identity.lastZxid());
        stateWhenServed = response.readOnly() ? SessionState.CONNECTED_READ_ONLY : SessionState.CONNECTED;
        if (!watches.areBeingRestored()) {
            onServed();
        }
        dispatcher.pump();
    }

    /**
     * A server with a slow disk may restore the watches seconds after its connect response. Until then, the holder of a lock would not
     * learn that its znode is gone. A session with watches therefore counts as connected only after its first response or event.
     */
    void onServed() {
        if (stateWhenServed != null) {
            setState(stateWhenServed);
            connectionWaiters.connected();
        }
    }

    void onBurstEnd() {
        callbacks.publish();
    }

    void onClosed(Link from, boolean wasOpen, String why) {
        if (!connector.onClosed(from, why)) {
            return;
        }
        dispatcher.onDisconnected(
                from, ErrorCode.CONNECTION_LOSS, "the connection to " + from.server() + " broke: " + why);
        if (over) {
            return;
        }
        if (closing != null) {
            finish(SessionState.CLOSED, "the client was closed");
            return;
        }
        if (wasOpen) {
            silence.heardAt(from.lastHeardMs());
            LOG.warn(
                    "The connection to {} is lost: {}. Session {} is looking for a server.",
                    from.server(),
                    why,
                    identity.name());
            setState(SessionState.CONNECTING);
        } else {
            silence.onAttemptFailed();
            LOG.debug("No connection to {}: {}.", from.server(), why);
            connectFailures.onFailure(from.server(), why, connector.serverCount(), nowMs());
            if (from.hasAsked()) {
                forgetZxidIfNoServerHasIt();
            }
        }
        if (!expireIfTooLate()) {
            connector.attemptLater(wasOpen);
        }
        callbacks.publish();
    }

    /**
     * A server that is behind the client's zxid closes the connection. If all servers do so long after the session expired, their data was
     * restored to an earlier state.
     */
    private void forgetZxidIfNoServerHasIt() {
        if (identity.lastZxid() > 0 && silence.isRenewingInVain(nowMs())) {
            LOG.warn(
                    "No server accepts a client that has seen zxid 0x{}; the client resets its last seen" + " zxid.",
                    Long.toHexString(identity.lastZxid()));
            identity.forgetZxid();
            watches.onDataSetBack();
        }
    }

    void onAuthRefused(int code) {
        boolean missing = code == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code();
        String why = missing
                ? "the server requires authentication, and this client has not authenticated"
                : "the server rejected this client's credentials";
        LOG.warn("Authentication failed: {} (error {}). The client stops.", why, code);
        finish(SessionState.AUTH_FAILED, why);
    }

    /**
     * Called when SASL authentication has failed on the client or on the server. If it has succeeded before, the client reconnects, because
     * it may succeed again when the KDC recovers, or on another server.
     */
    void onLoginRefused(Link from, String why) {
        if (loggedIn) {
            from.close(why);
            return;
        }
        LOG.warn("Authentication failed at {}: {}. The client stops.", from.server(), why);
        finish(SessionState.AUTH_FAILED, why);
    }

    // ---- Time.

    private void onTick() {
        long nowMs = nowMs();
        renewTicketIfDue();
        if (callbacks.isStuck(nowMs) && callbacks.isExecutorEnded()) {
            callbacks.rescue();
        }
        if (connector.link() != null) {
            connector.link().onTick(nowMs, identity.timeoutMs());
        }
        if (!connector.isOpen()) {
            dispatcher.failOverdue(nowMs, connector.lastFailure());
            if (!over) {
                expireIfTooLate();
            }
        }
        reportConfirmationChange();
        callbacks.publish();
    }

    /**
     * Notifies the recipes when the session becomes unconfirmed, and when it is confirmed again. Events and late responses keep a
     * connection open, but do not show that the server receives the client's requests. Closing the connection instead would fail the
     * requests of a client that merely has a long pipeline.
     */
    private void reportConfirmationChange() {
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

    private void renewTicketIfDue() {
        if (loggedIn && options.sasl().isStale()) {
            loop.connectingPool().execute(() -> {
                try {
                    options.sasl().keepFresh();
                } catch (LoginException refused) {
                    LOG.warn("Authentication may fail on the next connection. {}", refused.getMessage());
                }
            });
        }
    }

    private boolean expireIfTooLate() {
        long nowMs = nowMs();
        if (silence.isTooLong(nowMs) && !connector.isOpen()) {
            expire("no server answered for " + silence.ms(nowMs) + " ms");
            return true;
        }
        return false;
    }

    // ---- The end.

    private void expire(String why) {
        LOG.warn("Session {} has expired: {}.", identity.name(), why);
        if (!options.renewed()) {
            finish(SessionState.EXPIRED, "the session has expired");
            return;
        }
        dropLink();
        dispatcher.failAll(ErrorCode.SESSION_EXPIRED, "the session has expired");
        watches.endOneShot();
        identity.forget();
        silence.onRenewing(nowMs());
        setState(SessionState.EXPIRED);
        setState(SessionState.CONNECTING);
        connector.attemptLater(false);
        callbacks.publish();
    }

    /** Called if the application closes the loop before it closes the client. */
    private void endWithLoop() {
        finish(SessionState.CLOSED, "the I/O thread of the client was closed");
        end.leave(); // Without the loop, no thread can monitor the remaining callbacks.
    }

    private void finish(SessionState last, String why) {
        if (over) {
            return;
        }
        over = true;
        endReason = why;
        ticker.stop();
        cancel(closeTimeout);
        dropLink();
        dispatcher.failAll(endError(last), why);
        watches.endAll();
        setState(last);
        connectionWaiters.ended(this::ended);
        LOG.info(
                "Session {} of {} {}.",
                identity.name(),
                options.connectString().servers(),
                abandoned ? "is left to its timeout" : "has ended: " + last);
        acceptAll(); // Calls that came after the end fail now.
        steps.add(() -> {
            // These run after the callbacks with which the recipes report the end of the session.
            callBack(reportClosed);
            callBack(end::leave);
        });
        callbacks.publish();
        end.watch();
    }

    private void dropLink() {
        Link last = connector.link();
        connector.stop();
        if (last != null) {
            dispatcher.onDisconnected(last, ErrorCode.SESSION_EXPIRED, "the session has ended");
            last.close("the session has ended");
        }
    }

    /**
     * Called on the I/O thread when the application closes the client, after all earlier calls were accepted. This call is the session's
     * last.
     */
    void onClose(Call<Void> call) {
        if (over) {
            call.settleLocally(null);
            return;
        }
        closing = call;
        reportClosed = call::deliver;
        if (!connector.tryStay()) {
            abandoned = true;
            finish(SessionState.CLOSED, "the client was closed");
        } else {
            closeTimeout = loop.executor()
                    .schedule(
                            () -> {
                                finish(SessionState.CLOSED, "the client was closed");
                                callbacks.publish();
                            },
                            Math.max(identity.timeoutMs() / 3, 1),
                            TimeUnit.MILLISECONDS);
            dispatcher.endBackoff(); // The waiting calls are sent before the close.
        }
    }

    private DidNotHappenException ended() {
        return new DidNotHappenException(endError(state), OpCode.CREATE_SESSION, null, whyOver());
    }

    private static ErrorCode endError(SessionState last) {
        return last == SessionState.AUTH_FAILED ? ErrorCode.AUTH_FAILED : ErrorCode.SESSION_EXPIRED;
    }

    /** Returns why the session has ended, as a clause for an error message. May be called from any thread. */
    String whyOver() {
        return endReason == null ? "the session is over: " + state : endReason;
    }

    private void setState(SessionState next) {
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

    private static void cancel(ScheduledFuture<?> timer) {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
