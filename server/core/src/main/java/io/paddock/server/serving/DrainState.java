package io.paddock.server.serving;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Tracks whether the server refuses sessions. The server refuses them while it is stopping, and after an operator has drained it (moved its
 * clients to other servers). Thread-safe.
 */
public final class DrainState {

    private enum State {
        ACCEPTING,
        DRAINED,
        STOPPING
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.ACCEPTING);

    public void drain() {
        state.compareAndSet(State.ACCEPTING, State.DRAINED);
    }

    /** Returns false if the server was not drained, or is stopping. */
    public boolean tryUndrain() {
        return state.compareAndSet(State.DRAINED, State.ACCEPTING);
    }

    void stop() {
        state.set(State.STOPPING);
    }

    public boolean refusesSessions() {
        return state.get() != State.ACCEPTING;
    }

    public boolean isStopping() {
        return state.get() == State.STOPPING;
    }
}
