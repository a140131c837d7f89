package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the blocking parts of web console requests on a background thread, and limits the number of such requests. These parts wait for the
 * disk or for other threads. Owned by the AdminServer's event loop.
 */
final class Background {

    /** The maximum number of requests in flight. This bounds the queue, the responses in memory, and the connections per server. */
    private static final int REQUESTS_MAX = 8;

    private static final int IDLE_SECONDS = 10;

    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("paddock-admin-console", true));

    private int requests;

    /** Starts a request unless too many are in flight. The result completes on the AdminServer's event loop. */
    <T> CompletableFuture<T> limited(Executor eventLoop, Supplier<CompletableFuture<T>> request) {
        if (requests == REQUESTS_MAX) {
            throw busy();
        }
        CompletableFuture<T> result = request.get();
        requests++;
        return result.whenCompleteAsync((value, failure) -> requests--, eventLoop);
    }

    /** Runs one step of a {@linkplain #limited limited} request on the background thread. Any thread may call this method. */
    <T> CompletableFuture<T> call(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.get();
                    } catch (IllegalStateException timedOut) {
                        throw busy();
                    }
                },
                thread);
    }

    static Refusal busy() {
        return new Refusal(HttpResponseStatus.SERVICE_UNAVAILABLE, "BUSY", "The server is too busy to answer.");
    }
}
