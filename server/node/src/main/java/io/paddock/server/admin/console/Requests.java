package io.paddock.server.admin.console;

import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ServerReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests in the client session of a web console page, so that the page's identities and limits apply to them. Called on the
 * AdminServer's event loop.
 */
@FunctionalInterface
interface Requests {

    /** Sends a request. The AdminServer's event loop completes the responses in request order. A failure is a {@link Refusal}. */
    CompletableFuture<ServerReply> send(ClientRequest request);

    /** Collects the results in order. A result may be null. */
    static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }
}
