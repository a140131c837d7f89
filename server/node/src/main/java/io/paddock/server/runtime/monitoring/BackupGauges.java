package io.paddock.server.runtime.monitoring;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.storage.BackupStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the age and the number of backups as metrics. A separate thread reads them from the {@link BackupStatus} file, so that a hanging
 * disk cannot block a scrape. Thread-safe.
 */
final class BackupGauges {

    private static final Logger LOG = LoggerFactory.getLogger(BackupGauges.class);

    /** After this time a scrape uses the result of the previous read. */
    private static final int WAIT_MS_MAX = 200;

    private final Path dataDir;
    private final LogLimiter failures = new LogLimiter();
    private final ThreadPoolExecutor reader = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("paddock-backup-status", true),
            new ThreadPoolExecutor.DiscardPolicy());

    /** The result of the last read. Written by the reader thread. */
    private volatile BackupStatus latest;

    /** Guarded by this. At most one read is in flight. */
    private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

    BackupGauges(Path dataDir, Metrics metrics) {
        this.dataDir = dataDir;
        Supplier<BackupStatus> status = this::status;
        metrics.optionalGauge(
                Metric.BACKUP_AGE_SECONDS,
                status,
                known -> Math.max(0, System.currentTimeMillis() - known.timeMs()) / 1_000);
        metrics.optionalGauge(Metric.BACKUP_COUNT, status, BackupStatus::count);
    }

    private BackupStatus status() {
        startRead()
                .copy()
                .completeOnTimeout(null, WAIT_MS_MAX, TimeUnit.MILLISECONDS)
                .join();
        return latest;
    }

    private synchronized CompletableFuture<Void> startRead() {
        if (reading.isDone()) {
            reading = CompletableFuture.runAsync(this::read, reader);
        }
        return reading;
    }

    private void read() {
        try {
            latest = BackupStatus.read(dataDir);
        } catch (IOException e) {
            failures.warn(
                    LOG,
                    "Cannot read " + BackupStatus.file(dataDir) + ", so backup_age_seconds ignores new backups: " + e
                            + ". Make the server's user the owner of the file and its directory");
        }
    }

    void stop() {
        reader.shutdown();
    }
}
