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

/** Notifies the listeners of one request of its outcome. Thread-safe. */
final class RequestOutcomeNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(RequestOutcomeNotifier.class);

    private record End(Throwable failure, Runnable completion) {}

    /** Not told yet. The last to see the beginning is the first to see the end, as scopes nest. */
    private final Deque<Consumer<Throwable>> waiting = new ConcurrentLinkedDeque<>();

    private final AtomicReference<End> first = new AtomicReference<>();

    /** Shows the listeners that the request begins. */
    RequestOutcomeNotifier(List<RequestListener> listeners, OpCode op, String path) {
        for (RequestListener listener : listeners) {
            try {
                Consumer<Throwable> ending = listener.onRequest(op, path);
                if (ending != null) {
                    waiting.push(ending);
                }
            } catch (Throwable e) { // The caller may be a step of a recipe, which must go on.
                LOG.warn("A request listener threw an exception; the client continues.", e);
            }
        }
    }

    /**
     * Tells the listeners, and then the caller. Of an answer and a cancellation that come at once, all of them get the first. The second
     * does not wait for a listener that is being told: it may hold a lock which that one needs.
     *
     * @param failure null for none
     * @param completion tells the caller of this end; may be run twice, and by another thread
     * @return whether this end was the first
     */
    boolean tryEnd(Throwable failure, Runnable completion) {
        boolean isFirst = first.compareAndSet(null, new End(failure, completion));
        End end = first.get();
        for (Consumer<Throwable> listener = waiting.poll(); listener != null; listener = waiting.poll()) {
            try {
                listener.accept(end.failure);
            } catch (Throwable e) {
                LOG.warn("A request listener threw an exception; the client continues.", e);
            }
        }
        end.completion.run();
        return isFirst;
    }
}
