package io.paddock.server.admin.jmx;

import io.paddock.common.Zxid;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.ServerView;
import io.paddock.server.admin.Version;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import java.util.function.LongSupplier;

/**
 * The MBeans that every serving server has, whether standalone or in any role of an ensemble (operations, section 12).
 * Thread-safe.
 */
final class ServerBeans {

    private final ServerConfig config;
    private final Metrics metrics;
    private final FourLetterWords fourLetterCommands;
    private final ServerView server;
    private final long startMs;
    private final Count slowFsyncs;
    private final Count authFailures;
    private final Count remoteWithoutTls;
    private final Count localWithoutTls;

    /** Shows how much a counter has grown since its last reset through JMX. */
    private static final class Count {

        private final LongSupplier sinceStart;
        private volatile long atReset;

        Count(LongSupplier sinceStart) {
            this.sinceStart = sinceStart;
        }

        long now() {
            return sinceStart.getAsLong() - atReset;
        }

        void reset() {
            atReset = sinceStart.getAsLong();
        }
    }

    ServerBeans(
            ServerConfig config, Metrics metrics, FourLetterWords fourLetterCommands, ServerView server, long startMs) {
        this.config = config;
        this.metrics = metrics;
        this.fourLetterCommands = fourLetterCommands;
        this.server = server;
        this.startMs = startMs;
        this.slowFsyncs = new Count(server::slowForces);
        this.authFailures = new Count(() -> gauge(Metric.AUTH_FAILED_COUNT).longValue());
        this.remoteWithoutTls =
                new Count(() -> gauge(Metric.NON_MTLS_REMOTE_CONN_COUNT).longValue());
        this.localWithoutTls =
                new Count(() -> gauge(Metric.NON_MTLS_LOCAL_CONN_COUNT).longValue());
    }

    Bean tree() {
        return new Bean("DataTreeBean")
                .int32("NodeCount", () -> (int) server.status().nodes())
                .int32("WatchCount", () -> gauge(Metric.WATCH_COUNT).intValue())
                .text("LastZxid", () -> Zxid.toHex(server.status().lastZxid()))
                .operation(
                        "approximateDataSize",
                        "long",
                        () -> gauge(Metric.APPROXIMATE_DATA_SIZE).longValue())
                .operation(
                        "countEphemerals",
                        "int",
                        () -> gauge(Metric.EPHEMERALS_COUNT).intValue());
    }

    /** Returns the attributes and operations that all roles share. For {@code className}, see {@link Bean#Bean}. */
    Bean server(String className) {
        Bean bean = new Bean(className);
        addConfiguration(bean);
        addTunables(bean);
        addStatistics(bean);
        addUnusedSettings(bean);
        return bean.action("resetStatistics", fourLetterCommands::resetStatistics)
                .action("resetLatency", () -> metrics.reset(Metric.LATENCY))
                .action(
                        "resetMaxLatency",
                        () -> metrics.reset(Metric.LATENCY)); // This also resets the minimum and the average.
    }

    private void addConfiguration(Bean bean) {
        bean.text("Version", Version::full)
                .time("StartTime", () -> startMs)
                .text("ClientPort", () -> port(server.status().clientPort()))
                .text("SecureClientPort", () -> port(server.status().secureClientPort()))
                .text("SecureClientAddress", this::secureAddress)
                .int32("TickTime", () -> config.sessions().tickMs())
                .int32("MaxCnxns", config.limits()::connectionsMax)
                .int32("JuteMaxBufferSize", config.limits()::recordBytesMax);
    }

    private String secureAddress() {
        int port = server.status().secureClientPort();
        return port < 0 ? "" : config.listen().secureAddress().getHostString() + ":" + port;
    }

    private static String port(int port) {
        return port < 0 ? "" : Integer.toString(port);
    }

    private void addTunables(Bean bean) {
        for (Tunable setting : Tunable.values()) {
            String name = setting.attribute();
            if (name == null) {
                continue;
            }
            switch (setting.kind()) {
                case WHOLE_NUMBER -> bean.int32(name, () -> server.tuning().int32(setting));
                case SHARE -> bean.real(name, () -> server.tuning().share(setting));
                case FLAG -> bean.flag(name, () -> server.tuning().flag(setting));
            }
            bean.writable(name, value -> server.tune(setting, value));
        }
    }

    private void addStatistics(Bean bean) {
        bean.int64("MinRequestLatency", () -> metrics.latency().min())
                .real("AvgRequestLatency", () -> metrics.latency().avg())
                .int64("MaxRequestLatency", () -> metrics.latency().max())
                .int64("PacketsReceived", () -> metrics.counter(Metric.PACKETS_RECEIVED))
                .int64("PacketsSent", () -> metrics.counter(Metric.PACKETS_SENT))
                .int64("OutstandingRequests", () -> server.status().outstanding())
                .int64("NumAliveConnections", () -> server.status().connections())
                .int64("DataDirSize", () -> server.disk().dataDirBytes())
                .int64("LogDirSize", () -> server.disk().logDirBytes())
                .int64(
                        "TxnLogElapsedSyncTime",
                        () -> Math.max(0, metrics.sizes(Metric.FSYNCTIME).last()))
                .int64("FsyncThresholdExceedCount", slowFsyncs::now)
                .action("resetFsyncThresholdExceedCount", slowFsyncs::reset)
                .int64("AuthFailedCount", authFailures::now)
                .action("resetAuthFailedCount", authFailures::reset)
                .int64("NonMTLSRemoteConnCount", remoteWithoutTls::now)
                .int64("NonMTLSLocalConnCount", localWithoutTls::now)
                .action("resetNonMTLSConnCount", () -> {
                    remoteWithoutTls.reset();
                    localWithoutTls.reset();
                })
                .int32("LastClientResponseSize", () -> (int) responses().last())
                .int32("MinClientResponseSize", () -> (int) responses().min())
                .int32("MaxClientResponseSize", () -> (int) responses().max());
    }

    private Metrics.Sizes responses() {
        return metrics.sizes(Metric.CLIENT_RESPONSE_SIZE);
    }

    private Number gauge(Metric gauge) {
        return metrics.gaugeNow(gauge);
    }

    /**
     * Adds the settings of ZooKeeper's queues and caches that Paddock does not have. They show ZooKeeper's defaults, so that programs that
     * read every attribute still find them.
     */
    private void addUnusedSettings(Bean bean) {
        boolean member = config.ensemble() != null;
        bean.int64("FlushDelay", () -> 0)
                .int64("MaxWriteQueuePollTime", () -> 0)
                .flag("ResponseCachingEnabled", () -> true)
                .int32("RequestThrottleStallTime", () -> 100)
                .int32("CommitProcMaxReadBatchSize", () -> member ? -1 : 0)
                .int32("CommitProcMaxCommitBatchSize", () -> member ? 1 : 0);
    }
}
