package io.paddock.server.admin.health;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.server.admin.http.AdminHttpResponse;
import io.paddock.server.admin.http.BytesResponse;
import io.paddock.server.admin.http.WebPages;
import io.paddock.server.metrics.Family;
import io.paddock.server.metrics.PrometheusText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /livez}, {@code /readyz} and {@code /metrics} without blocking the caller. Thread-safe. */
public final class HealthEndpoints implements WebPages {

    private static final Logger LOG = LoggerFactory.getLogger(HealthEndpoints.class);

    private static final String LIVE = "/livez";
    private static final String READY = "/readyz";
    private static final String METRICS = "/metrics";
    private static final String TEXT = "text/plain; charset=utf-8";

    /**
     * The maximum number of waiting scrapes, which is half of the AdminServer's connection limit. A scrape keeps waiting even after its
     * connection has closed, so the connection limits alone do not bound the number of scrapes.
     */
    private static final int SCRAPES_MAX = 32;

    private final HealthSource source;
    private final Semaphore scrapes = new Semaphore(SCRAPES_MAX);
    private final ExecutorService collector =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("paddock-metrics-scrape", true));

    /**
     * The metrics collection that is queued but has not started, or null. Scrapes share it, so a scrape waits for at most two collections
     * and still gets
     * figures that are newer than its request. Guarded by this.
     */
    private CompletableFuture<List<Family>> next;

    public HealthEndpoints(HealthSource source) {
        this.source = source;
    }

    @Override
    public boolean serves(String path) {
        return path.equals(LIVE) || path.equals(READY) || path.equals(METRICS);
    }

    @Override
    public boolean takesLargeBody(HttpRequest request) {
        return false;
    }

    @Override
    public CompletableFuture<AdminHttpResponse> answer(
            FullHttpRequest request,
            String path,
            Map<String, List<String>> parameters,
            Channel channel,
            Executor eventLoop) {
        return answer(request.method(), path, parameters, channel, eventLoop);
    }

    /** The result completes on the event loop of the HTTP port. */
    CompletableFuture<AdminHttpResponse> answer(
            HttpMethod method, String path, Map<String, List<String>> parameters, Channel channel, Executor eventLoop) {
        if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            return CompletableFuture.completedFuture(new BytesResponse(
                    HttpResponseStatus.METHOD_NOT_ALLOWED, Map.of("allow", "GET, HEAD"), new byte[0]));
        } else if (path.equals(METRICS)) {
            if (!scrapes.tryAcquire()) {
                return CompletableFuture.completedFuture(unavailable(SCRAPES_MAX + " scrapes are already waiting."));
            }
            return scrape(Set.copyOf(parameters.getOrDefault("name[]", List.of())), channel)
                    .whenCompleteAsync((response, failure) -> scrapes.release(), eventLoop);
        }
        HealthSource.Status status = path.equals(LIVE)
                ? source.liveness()
                : source.readiness(
                        parameters.getOrDefault("allowReadOnly", List.of()).contains("true"));
        return CompletableFuture.completedFuture(
                text(status.ok() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE, status.text()));
    }

    private synchronized CompletableFuture<AdminHttpResponse> scrape(Set<String> names, Channel channel) {
        if (next == null) {
            next = CompletableFuture.supplyAsync(this::collect, collector);
        }
        // Skip rendering the response if the connection has closed.
        return next.handle((families, failure) -> failure == null && channel.isOpen()
                ? response(HttpResponseStatus.OK, PrometheusText.CONTENT_TYPE, PrometheusText.of(families, names))
                : unavailable("Cannot collect the metrics; see the server log."));
    }

    private List<Family> collect() {
        synchronized (this) {
            next = null;
        }
        try {
            return source.metrics();
        } catch (RuntimeException e) {
            if (!collector.isShutdown()) {
                LOG.warn("Cannot collect metrics for a Prometheus scrape: {}", e.getMessage());
            }
            throw e;
        }
    }

    private static AdminHttpResponse unavailable(String reason) {
        return text(HttpResponseStatus.SERVICE_UNAVAILABLE, reason);
    }

    static AdminHttpResponse text(HttpResponseStatus status, String line) {
        return response(status, TEXT, line + "\n");
    }

    private static AdminHttpResponse response(HttpResponseStatus status, String type, String body) {
        return new BytesResponse(
                status,
                Map.of("content-type", type, "x-content-type-options", "nosniff", "cache-control", "no-store"),
                body.getBytes(StandardCharsets.UTF_8));
    }

    /** Call after the ports have closed. */
    public void close() {
        collector.shutdownNow();
    }
}
