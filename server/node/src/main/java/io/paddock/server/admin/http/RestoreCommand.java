package io.paddock.server.admin.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.admin.RateLimit;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The {@code restore} command, which replaces all of the server's data with a snapshot. It requires all permissions (operations, section
 * 10.3). Owned by the AdminServer's event loop.
 */
final class RestoreCommand {

    private final ServerConfig config;
    private final Authorization authorization;
    private final DataAccess data;
    private final Counters counters;
    private final RateLimit rate;

    RestoreCommand(ServerConfig config, Authorization authorization, DataAccess data, Counters counters) {
        this.config = config;
        this.authorization = authorization;
        this.data = data;
        this.counters = counters;
        this.rate = new RateLimit(config.admin().rateLimitMs(), TimeUnit.MILLISECONDS);
    }

    /** Returns the error response, or null if the upload may start. Called before the body is received. */
    TextResponse refusal(String name, HttpHeaders headers, Sender sender) {
        TextResponse refusal = authorization.refusal(Command.RESTORE, name, headers, sender);
        if (refusal != null) {
            return refusal;
        } else if (!config.admin().restoreAllowed()) {
            return TextResponse.failure(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    name,
                    "The restore command is disabled (admin.restore.enabled=false)");
        } else if (data.whyNoRestore() != null) {
            return TextResponse.failure(HttpResponseStatus.CONFLICT, name, data.whyNoRestore());
        } else if (!rate.allows(System.nanoTime())) {
            counters.increment(Metric.RESTORE_RATE_LIMITED_COUNT);
            return TextResponse.failure(
                    HttpResponseStatus.TOO_MANY_REQUESTS,
                    name,
                    "The last restore was less than admin.rateLimiterIntervalInMS ago");
        }
        return null;
    }

    /** Creates the file for an upload. */
    Path newFile() throws IOException {
        return data.newUpload();
    }

    /**
     * Restores a snapshot that has been uploaded completely.
     *
     * @param eventLoop the event loop that completes the result
     */
    CompletableFuture<AdminHttpResponse> run(String name, Path snapshot, Executor eventLoop) {
        long startNanos = System.nanoTime();
        return data.restore(snapshot)
                .handleAsync(
                        (zxid, failure) -> {
                            if (failure != null) {
                                return failed(name, reason(failure));
                            }
                            counters.record(
                                    Metric.RESTORE_TIME, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
                            return TextResponse.success(Command.RESTORE, Map.of("last_zxid", zxid));
                        },
                        eventLoop);
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return "The snapshot was not restored, and nothing has changed: " + cause.getMessage();
    }

    /** Returns the response for a failed restore. A failure does not count against the rate limit, so the client can retry at once. */
    TextResponse failed(String name, String error) {
        rate.forget();
        counters.increment(Metric.RESTORE_ERROR_COUNT);
        return TextResponse.failure(HttpResponseStatus.INTERNAL_SERVER_ERROR, name, error);
    }
}
