package io.paddock.client;

import io.paddock.common.OpCode;
import java.util.function.Consumer;

/**
 * Sees every request of a client, for metrics and traces: {@link ClientBuilder#requestListener}. It must neither block nor throw.
 */
@FunctionalInterface
public interface RequestListener {

    /**
     * A request is made. Called by the thread that makes it, before anything is sent: what that thread carries, such as a trace, belongs to
     * the request.
     *
     * @param path as the caller gave it; null for operations without one
     * @return is told once how the request has ended, where its caller is told and before him: null, or a {@link ClientException}, or that the
     *     caller has cancelled it. Only a caller who cancels at that very moment may know first. Null if nobody wants to know
     */
    Consumer<Throwable> onRequest(OpCode operation, String path);
}
