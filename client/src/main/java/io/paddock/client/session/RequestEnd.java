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

    /** Not told yet. The last to see the beginning is the first to see the end, as scopes nest. */
    private final Deque<Consumer<Throwable>> waiting = new ArrayDeque<>(2);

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
     * Only the first end is told. Whoever comes with another one meanwhile waits, so that all are told when any call returns.
     *
     * @param failure null for none
     */
    synchronized void tell(Throwable failure) {
        while (!waiting.isEmpty()) {
            try {
                waiting.pop().accept(failure);
            } catch (Throwable e) {
                LOG.warn("A request listener of the application failed; the client goes on.", e);
            }
        }
    }
}
