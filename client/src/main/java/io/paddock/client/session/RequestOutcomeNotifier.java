package io.paddock.client.session;

import io.paddock.client.RequestListener;
import io.paddock.common.OpCode;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the start and the outcome of one request to the request listeners. Thread-safe. */
final class RequestOutcomeNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(RequestOutcomeNotifier.class);

    private record Outcome(Throwable failure, Runnable completion) {}

    /** The callbacks that have not been notified yet. They run in reverse order of the listeners, so that tracing scopes nest properly. */
    private final Deque<Consumer<Throwable>> pending = new ConcurrentLinkedDeque<>();

    private final AtomicReference<Outcome> firstOutcome = new AtomicReference<>();

    /** Notifies the listeners that the request is starting. */
    RequestOutcomeNotifier(List<RequestListener> listeners, OpCode op, String path) {
        for (RequestListener listener : listeners) {
            try {
                Consumer<Throwable> callback = listener.onRequest(op, path);
                if (callback != null) {
                    pending.push(callback);
                }
            } catch (Throwable e) { // The caller may be a recipe, which a faulty listener must not break.
                LOG.warn("A request listener threw an exception; the client continues.", e);
            }
        }
    }

    /**
     * Notifies the listeners, and then the caller. If a response and a cancellation race, all of them get the outcome that came first. The
     * thread that loses the race does not wait for a running listener, because it may hold a lock that the listener needs.
     *
     * @param failure the failure, or null after a success
     * @param completion delivers this outcome to the caller; it may run twice, and on another thread
     * @return whether this outcome was the first
     */
    boolean tryEnd(Throwable failure, Runnable completion) {
        boolean isFirst = firstOutcome.compareAndSet(null, new Outcome(failure, completion));
        Outcome outcome = firstOutcome.get();
        for (Consumer<Throwable> listener = pending.poll(); listener != null; listener = pending.poll()) {
            try {
                listener.accept(outcome.failure);
            } catch (Throwable e) {
                LOG.warn("A request listener threw an exception; the client continues.", e);
            }
        }
        outcome.completion.run();
        return isFirst;
    }
}
