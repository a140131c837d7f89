package io.paddock.server.admin.console;

import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ServerReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends requests in the session of a page, so that the page's identities and limits apply to them. Called by the thread of the port. */
@FunctionalInterface
interface Requests {

    /** The thread of the port completes the responses, in the order of the requests. A failure is a {@link Refusal}. */
    CompletableFuture<ServerReply> ask(ClientRequest request);

    /** Collects the results in order. They may be null. */
    static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }
}
