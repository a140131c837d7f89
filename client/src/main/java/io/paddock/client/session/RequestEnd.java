package io.paddock.client.session;

import io.paddock.client.RequestListener;
import io.paddock.common.OpCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Those who want to know how one request ends. Any thread may tell them. */
final class RequestEnd {

    private static final Logger LOG = LoggerFactory.getLogger(RequestEnd.class);

    private static final class End {
        private final Throwable failure;
        private final Runnable completion;

        End(Throwable failure, Runnable completion) {
            this.failure = failure;
            this.completion = completion;
        }
    }

    /** Not told yet. The last to see the beginning is the first to see the end, as scopes nest. */
    private final Deque<Consumer<Throwable>> waiting = new ArrayDeque<>(2);

    /** Set once, under the lock. */
    private End first;

    /** Shows the listeners that the request begins. */
    RequestEnd(List<RequestListener> listeners, OpCode op, String path) {
        for (RequestListener listener : listeners) {
            Consumer<Throwable> ending = listener.onRequest(op, path);
            if (ending != null) {
                waiting.push(ending);
            }
        }
    }

    /**
     * Tells the listeners, and then the caller. Of an answer and a cancellation that come at once, all of them get the first.
     *
     * @param failure null for none
     * @param completion tells the caller of this end; may be run twice, and by another thread
     * @return whether this end was the first
     */
    boolean tryEnd(Throwable failure, Runnable completion) {
        End own = new End(failure, completion);
        tellListeners(own);
        first.completion.run(); // Without the lock: it runs the caller's stages.
        return first == own;
    }

    private synchronized void tellListeners(End end) {
        if (first == null) {
            first = end;
        }
        while (!waiting.isEmpty()) {
            try {
                waiting.pop().accept(first.failure);
            } catch (Throwable e) {
                LOG.warn("A request listener of the application failed; the client goes on.", e);
            }
        }
    }
}
