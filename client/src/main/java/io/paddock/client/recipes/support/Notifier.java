package io.paddock.client.recipes.support;

import io.paddock.client.Client;
import io.paddock.client.compound.Timers;
import io.paddock.client.support.RecipeSupport;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs the notifications of one recipe object in order, one at a time, in the client's callback queue. If other callbacks delay the
 * notification of a lost lock or leadership, another thread delivers it.
 *
 * <p>Thread-safe.
 */
public final class Notifier {

    /**
     * How long the application's callbacks may delay the notification that a lock or leadership is lost. The same limit applies to a thread
     * that is waiting to be notified that it has acquired a lock.
     */
    static final long DELAY_MS_MAX = 100;

    private final RecipeSupport support;

    /** The notifications that have not run yet. This field and the field below are guarded by this. */
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private boolean running;

    public Notifier(Client client) {
        this.support = RecipeSupport.of(client);
    }

    public void post(Runnable notification) {
        synchronized (this) {
            waiting.add(notification);
        }
        support.callBack(this::run);
    }

    public void postLoss(Runnable notification) {
        synchronized (this) {
            // The timer is cancelled on delivery. Otherwise it would run later notifications outside the application's
            // callback executor.
            Runnable cancelTimer = Timers.after(DELAY_MS_MAX, this::run);
            waiting.add(cancelTimer);
            waiting.add(notification);
        }
        support.callBack(this::run);
    }

    private void run() {
        synchronized (this) {
            if (running) {
                return;
            }
            running = true;
        }
        for (Runnable next = next(); next != null; next = next()) {
            Listeners.tell(next);
        }
    }

    private synchronized Runnable next() {
        running = !waiting.isEmpty();
        return waiting.poll();
    }
}
