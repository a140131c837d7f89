package io.paddock.server.runtime.monitoring;

import io.paddock.server.admin.Mode;
import io.paddock.server.admin.Version;
import io.paddock.server.admin.health.HealthSource;
import io.paddock.server.config.MetricsConfig;
import io.paddock.server.metrics.Family;
import io.paddock.server.metrics.JvmFamilies;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.member.RunMode;
import io.paddock.server.runtime.member.ServerParts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Decides whether a server is alive and ready, from before its data loads until it has stopped. Thread-safe. */
public final class ServerHealth implements HealthSource {

    private static final long STALL_SECONDS_UNREADY = 10;

    /**
     * After a stall of this length, the liveness check fails. It is far longer than any stall from overload, because a restart would make
     * an overload worse.
     */
    private static final long STALL_SECONDS_DEAD = 60;

    private record Running(ClientService clients, RunMode runMode, Heartbeat heartbeat) {}

    private final MetricsConfig config;
    private final Metrics metrics;

    // The thread that starts or stops the server writes these fields. Only the field "failed" is set by the thread that
    // hits a fatal error.
    /** Null while the data loads, and once the server's threads are stopping. */
    private volatile Running running;

    private volatile boolean stopping;
    private volatile boolean failed;

    /** Created on first use, because most servers are never scraped. Guarded by this. */
    private JvmFamilies jvm;

    private boolean closed;

    public ServerHealth(MetricsConfig config, Metrics metrics) {
        this.config = config;
        this.metrics = metrics;
        metrics.gauge(Metric.SERVER_READY, () -> readiness(false).ok() ? 1 : 0);
        if (config.jvmInfo()) {
            metrics.alsoShow(this::jvmFamilies);
        }
    }

    /** Called when the data is loaded and the client port is open. */
    public void onStarted(ServerParts parts, RunMode runMode, LongSupplier clockMs) {
        Heartbeat heartbeat = new Heartbeat(
                () -> CompletableFuture.allOf(
                        parts.replicaThread().ask(replica -> true),
                        parts.clients().port().ask(shard -> true)),
                clockMs);
        heartbeat.start();
        running = new Running(parts.clients(), runMode, heartbeat);
    }

    /** Called when the server begins to move its clients to other servers. */
    public void onStopping() {
        stopping = true;
    }

    /** Called before the server's threads stop, after which they can no longer be queried. */
    public void onEnding() {
        stopping = true;
        Running was = running;
        running = null;
        if (was != null) {
            was.heartbeat().stop();
        }
    }

    public void onFailed() {
        failed = true;
    }

    @Override
    public Status liveness() {
        Status failure = failure(running, STALL_SECONDS_DEAD);
        return failure == null ? new Status(true, "alive") : failure;
    }

    @Override
    public Status readiness(boolean allowReadOnly) {
        Running now = running;
        Status failure = failure(now, STALL_SECONDS_UNREADY);
        if (failure != null) {
            return failure;
        } else if (stopping) {
            return new Status(false, "stopping");
        } else if (now == null) {
            return new Status(false, "loading: the server is reading its data");
        } else if (now.clients().drainState().refusesSessions()) {
            return new Status(false, "drained: the server refuses sessions until the undrain command");
        }
        Mode mode = now.runMode().mode();
        if (now.clients().periods().isWritable()) {
            // Report ready during a leader change, while the client connections stay open. A leader change affects all
            // servers at once, and if they all reported not ready, a load balancer might cut those connections. If no
            // leader is elected in time, the server closes the connections and becomes not ready.
            return new Status(true, "ready: " + (mode == Mode.NOT_SERVING ? "leader change" : mode.text()));
        } else if (mode == Mode.READ_ONLY) {
            return new Status(allowReadOnly, "read-only: no quorum; only read-only clients can connect");
        } else if (mode == Mode.NOT_SERVING) {
            return new Status(
                    false,
                    ("not serving: the server is not in a quorum. "
                                    + now.runMode().whyNotServing())
                            .strip());
        }
        return new Status(false, "not serving: this " + mode.text() + " server accepts no sessions");
    }

    /**
     * Returns the failure status if the server has failed, or has been stalled for at least {@code stallSecondsMax}. Otherwise returns
     * null.
     */
    private Status failure(Running now, long stallSecondsMax) {
        if (failed) {
            return new Status(false, "failed: the server had a fatal error; see its log");
        }
        long seconds = now == null || stopping ? 0 : now.heartbeat().stalledSeconds();
        return seconds < stallSecondsMax
                ? null
                : new Status(false, "stalled: a server thread has not responded for " + seconds + " s");
    }

    @Override
    public List<Family> metrics() {
        List<Family> families = new ArrayList<>(running == null ? withoutData() : metrics.families());
        families.add(buildInfo());
        return config.totalNames() ? Family.withTotals(families) : families;
    }

    private static Family buildInfo() {
        List<Family.Label> labels =
                List.of(new Family.Label("version", Version.number()), new Family.Label("commit", Version.commit()));
        return new Family("build_info", "gauge", List.of(new Family.Sample("", labels, 1)));
    }

    /**
     * Returns the few metrics that are valid without data. The other gauges would read 0, which dashboards and alerts would mistake
     * for real values.
     */
    private List<Family> withoutData() {
        List<Family> families = new ArrayList<>();
        for (Metric gauge : List.of(Metric.UPTIME, Metric.SERVER_READY)) {
            families.add(Family.gauge(gauge.shownAs(), metrics.gaugeNow(gauge).doubleValue()));
        }
        if (config.jvmInfo()) {
            families.addAll(jvmFamilies());
        }
        return families;
    }

    private List<Family> jvmFamilies() {
        JvmFamilies source = jvm();
        return source == null ? List.of() : source.now();
    }

    private synchronized JvmFamilies jvm() {
        if (jvm == null && !closed) {
            jvm = new JvmFamilies();
        }
        return jvm;
    }

    synchronized void close() {
        closed = true;
        if (jvm != null) {
            jvm.close();
        }
    }
}
