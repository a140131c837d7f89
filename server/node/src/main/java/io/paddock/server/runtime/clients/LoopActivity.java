package io.paddock.server.runtime.clients;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.admin.ActivityView;
import io.paddock.server.admin.ActivityView.Measure;
import io.paddock.server.admin.ActivityView.RequestSummary;
import io.paddock.server.admin.ActivityView.Sample;
import io.paddock.server.admin.ActivityView.Slow;
import io.paddock.server.admin.ActivityView.Totals;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the client activity of one event loop for operators: the slow requests, those that failed with {@code NoAuth}, and samples of the
 * last minute's requests. There are three sets of samples, one for each {@link Measure}: request count, bytes and latency. Recording a
 * request costs a few additions, and memory is bounded regardless of the load. Owned by the loop.
 */
final class LoopActivity {

    private static final Logger LOG = LoggerFactory.getLogger(LoopActivity.class);

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    /**
     * The maximum number of samples per measure. This is three times the number that one minute normally yields, to allow for changes of
     * the load.
     */
    private static final int SAMPLES_MAX = 3 * 60 * WeightedSampler.PER_SECOND;

    private static final int SLOW_MAX = 100;

    private static final int DENIED_MAX = 20;

    /** A longer path is recorded as its longest ancestor within this limit. */
    private static final int PATH_BYTES_MAX = 512;

    /**
     * A sampled request.
     *
     * @param amount the weight of the sample
     */
    private record WeightedRequest(long amount, long atNanos, RequestSummary summary) {}

    private final LogLimiter warning = new LogLimiter();
    private final long slowNanos;
    private final WeightedSampler requests;
    private final WeightedSampler bytes;
    private final WeightedSampler time;
    private final long startNanos = System.nanoTime();
    private final Map<Measure, ArrayDeque<WeightedRequest>> samples = new EnumMap<>(Measure.class);
    private final ArrayDeque<Slow> slow = new ArrayDeque<>();

    /** The latest request for each path, oldest first, so that a client that retries cannot displace the other paths. */
    private final Map<Path, RequestSummary> denied = new LinkedHashMap<>();

    private int requestsUntilAdapt;

    /** @param slowMs the latency from which a request counts as slow; 0 disables the detection */
    LoopActivity(long slowMs) {
        this.slowNanos = slowMs <= 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(slowMs);
        SplittableRandom random = new SplittableRandom();
        this.requests = new WeightedSampler(random, startNanos);
        this.bytes = new WeightedSampler(random, startNanos);
        this.time = new WeightedSampler(random, startNanos);
        for (Measure measure : Measure.values()) {
            samples.put(measure, new ArrayDeque<>());
        }
    }

    void served(Request request, int replyBytes, long nowNanos) {
        if (request.type() == OpCode.PING) {
            return;
        }
        long nanos = nowNanos - request.receivedNanos();
        int allBytes = request.frameBytes() + replyBytes;
        long byRequests = requests.pass(1);
        long byBytes = bytes.pass(allBytes);
        long byTime = time.pass(nanos);
        if ((byRequests | byBytes | byTime) != 0) {
            RequestSummary summary = summarize(request, request.body());
            addSample(Measure.REQUESTS, byRequests, summary, nowNanos);
            addSample(Measure.BYTES, byBytes, summary, nowNanos);
            addSample(Measure.TIME, byTime, summary, nowNanos);
            adapt(nowNanos);
        } else if (--requestsUntilAdapt <= 0) {
            adapt(nowNanos);
        }
        if (nanos >= slowNanos) {
            recordSlow(request, allBytes, TimeUnit.NANOSECONDS.toMillis(nanos));
        }
    }

    void denied(Request request, ClientRequest operation) {
        RequestSummary summary = summarize(request, operation);
        if (denied.remove(summary.path()) == null && denied.size() == DENIED_MAX) {
            denied.remove(denied.keySet().iterator().next());
        }
        denied.put(summary.path(), summary);
    }

    private void adapt(long nowNanos) {
        requestsUntilAdapt = WeightedSampler.PER_SECOND;
        requests.adapt(nowNanos);
        bytes.adapt(nowNanos);
        time.adapt(nowNanos);
    }

    private void addSample(Measure measure, long weight, RequestSummary summary, long nowNanos) {
        if (weight > 0) {
            ArrayDeque<WeightedRequest> queue = samples.get(measure);
            if (queue.size() == SAMPLES_MAX) {
                queue.remove();
            }
            queue.add(new WeightedRequest(weight, nowNanos, summary));
        }
    }

    private static RequestSummary summarize(Request request, ClientRequest operation) {
        Path path = RequestPath.subject(operation);
        if (path != null && path.length() > PATH_BYTES_MAX) { // Use the longest ancestor that fits.
            path = Path.ofUtf8(Arrays.copyOf(path.utf8(), PATH_BYTES_MAX + 1)).parent();
        }
        return new RequestSummary(
                ClientPort.remoteOf(request.connection()), request.connection().sessionId(), request.type(), path);
    }

    private void recordSlow(Request request, int allBytes, long ms) {
        Slow entry = new Slow(summarize(request, request.body()), allBytes, ms, System.currentTimeMillis());
        if (slow.size() == SLOW_MAX) {
            slow.remove();
        }
        slow.add(entry);
        warning.warn(LOG, "Slow request: " + entry);
    }

    /** Returns a copy of the current activity, which any thread may use. */
    ActivityView view(long nowNanos) {
        List<Sample> recent = new ArrayList<>();
        for (Measure measure : Measure.values()) {
            ArrayDeque<WeightedRequest> queue = samples.get(measure);
            long sinceNanos =
                    queue.size() < SAMPLES_MAX ? startNanos : queue.element().atNanos();
            long windowNanos = Math.min(WINDOW_NANOS, nowNanos - sinceNanos);
            double seconds = windowNanos / (double) TimeUnit.SECONDS.toNanos(1);
            for (WeightedRequest sample : queue) {
                if (nowNanos - sample.atNanos() <= windowNanos) {
                    recent.add(new Sample(measure, sample.amount() / seconds, sample.summary()));
                }
            }
        }
        return new ActivityView(
                recent,
                List.copyOf(slow),
                List.copyOf(denied.values()),
                new Totals(requests.total(), bytes.total(), time.total()));
    }
}
