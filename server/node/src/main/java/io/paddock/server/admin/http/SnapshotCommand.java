package io.paddock.server.admin.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.common.Zxid;
import io.paddock.server.admin.RateLimit;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The {@code snapshot} command, which writes a snapshot and sends it. It requires all permissions (operations, section 10.3). Owned by the
 * AdminServer's event loop.
 */
final class SnapshotCommand {

    private final ServerConfig config;
    private final Authorization authorization;
    private final DataAccess data;
    private final Counters counters;
    /**
     * ZooKeeper reads this interval as microseconds here, although the name of the configuration key says milliseconds. Paddock does the
     * same, because backup scripts rely on it.
     */
    private final RateLimit rate;

    SnapshotCommand(ServerConfig config, Authorization authorization, DataAccess data, Counters counters) {
        this.config = config;
        this.authorization = authorization;
        this.data = data;
        this.counters = counters;
        this.rate = new RateLimit(config.admin().rateLimitMs(), TimeUnit.MICROSECONDS);
    }

    /**
     * Starts a snapshot, or returns the reason for refusing it.
     *
     * @param name the command's name, as spelled in the request
     * @param eventLoop the event loop that completes the result when the snapshot is written
     */
    CompletableFuture<AdminHttpResponse> run(
            String name, HttpHeaders headers, Sender sender, Map<String, List<String>> parameters, Executor eventLoop) {
        TextResponse refusal = refusal(name, headers, sender);
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        CompletableFuture<DataAccess.WrittenSnapshot> pendingSnapshot = data.takeSnapshot();
        if (pendingSnapshot == null) {
            return CompletableFuture.completedFuture(TextResponse.failure(
                    HttpResponseStatus.SERVICE_UNAVAILABLE, name, "Another snapshot is being written"));
        }
        boolean streaming =
                parameters.getOrDefault("streaming", List.of("true")).get(0).equalsIgnoreCase("true");
        return pendingSnapshot.thenApplyAsync(snapshot -> response(name, snapshot, streaming), eventLoop);
    }

    private AdminHttpResponse response(String name, DataAccess.WrittenSnapshot snapshot, boolean streaming) {
        if (snapshot == null) {
            counters.increment(Metric.SNAPSHOT_ERROR_COUNT);
            return TextResponse.failure(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    name,
                    "The snapshot could not be written; see the server log");
        }
        Map<String, String> headers = Map.of(
                "last_zxid",
                Zxid.toHex(snapshot.zxid()),
                "snapshot_size",
                Long.toString(snapshot.file().toFile().length()));
        return streaming
                ? new FileResponse(snapshot.file().toFile(), headers)
                : TextResponse.success(Command.SNAPSHOT, Map.of()).with(headers);
    }

    /** Returns the error response, or null if the snapshot may be taken. */
    private TextResponse refusal(String name, HttpHeaders headers, Sender sender) {
        TextResponse refusal = authorization.refusal(Command.SNAPSHOT, name, headers, sender);
        if (refusal != null) {
            return refusal;
        } else if (!config.admin().snapshotAllowed()) {
            return TextResponse.failure(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    name,
                    "The snapshot command is disabled (admin.snapshot.enabled=false)");
        } else if (!config.storage().lastZxidInSnapshot()) {
            return TextResponse.failure(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    name,
                    "With serializeLastProcessedZxid.enabled=false a snapshot could not be restored");
        } else if (!rate.allows(System.nanoTime())) {
            counters.increment(Metric.SNAPSHOT_RATE_LIMITED_COUNT);
            return TextResponse.failure(
                    HttpResponseStatus.TOO_MANY_REQUESTS,
                    name,
                    "Snapshot requests are rate limited (admin.rateLimiterIntervalInMS); try again later");
        }
        return null;
    }
}
