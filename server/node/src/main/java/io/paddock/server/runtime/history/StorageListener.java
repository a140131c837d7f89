package io.paddock.server.runtime.history;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.recovery.DirectoryLock;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.space.DiskSpace;
import io.paddock.server.storage.space.LogSpace;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the events of the transaction log to the metrics, the server's log messages, and the classes that track the log files. Called by
 * the log thread.
 */
final class StorageListener extends LogSpace {

    private static final Logger LOG = LoggerFactory.getLogger(StorageListener.class);

    private final Counters counters;
    private final DirectoryLock lock;
    private final Runnable onProgress;
    private final NeededFiles neededFiles;
    private final LogIndex index;

    /** Written by the log thread, read by any thread. */
    private volatile long slowFsyncs;

    /**
     * @param counters the log thread's counters
     * @param lock the directory lock, which records the log files that this server has created
     */
    StorageListener(
            Counters counters,
            DirectoryLock lock,
            DiskSpace space,
            Runnable onProgress,
            NeededFiles neededFiles,
            LogIndex index) {
        super(space);
        this.neededFiles = neededFiles;
        this.index = index;
        this.counters = counters;
        this.lock = lock;
        this.onProgress = onProgress;
    }

    @Override
    public void moved() {
        onProgress.run();
    }

    @Override
    public void creating(long zxid) {
        super.creating(zxid);
        lock.beforeLog(zxid);
    }

    @Override
    public boolean allowsNewFile() {
        return neededFiles.allowsNewLog();
    }

    @Override
    public void deletedEmpty(LogFile file) {
        neededFiles.onEmptyLogDeleted(file);
    }

    @Override
    public void durable(long zxid) {
        neededFiles.onDurable(zxid);
    }

    @Override
    public void opened(LogFile file) {
        neededFiles.onLogOpened(file);
    }

    @Override
    public void closed(long lastZxid) {
        neededFiles.onLogClosed(lastZxid);
    }

    @Override
    public void batchBegins(Path file, long offset, long zxid) {
        index.add(file, offset, zxid);
    }

    @Override
    public void wroteDirectly(int bytes) {
        counters.add(Metric.LOG_DIRECT_IO_BYTES, bytes);
    }

    @Override
    public void forced(long records, long tookNanos) {
        counters.record(Metric.FSYNCTIME, TimeUnit.NANOSECONDS.toMillis(tookNanos));
        counters.record(Metric.SYNC_PROCESSOR_BATCH_SIZE, records);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the log thread writes.
    public void slowForce(long tookMs, long fileBytes) {
        slowFsyncs = slowFsyncs + 1;
        LOG.warn(
                "fsync-ing the write ahead log in {} took {}ms which will adversely effect operation latency."
                        + "File size is {} bytes. See the ZooKeeper troubleshooting guide",
                Thread.currentThread().getName(),
                tookMs,
                fileBytes);
    }

    long slowForces() {
        return slowFsyncs;
    }
}
