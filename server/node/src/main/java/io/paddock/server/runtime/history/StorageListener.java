package io.paddock.server.runtime.history;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.recovery.DirectoryLock;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what the transaction log does. On the log thread. */
final class StorageListener implements TxnLogListener {

    private static final Logger LOG = LoggerFactory.getLogger(StorageListener.class);

    private final Counters counters;
    private final DirectoryLock lock;
    private final DiskSpace space;

    /** The zxid in the name of the log that may be open, or -1. Written by the log thread before it creates the file. */
    private volatile long openLog = -1;

    /** Written by the log thread, read by any. */
    private volatile long slowForces;

    /**
     * @param counters of the log thread
     * @param lock which keeps in mind what logs this server has begun
     */
    StorageListener(Counters counters, DirectoryLock lock, DiskSpace space) {
        this.space = space;
        this.counters = counters;
        this.lock = lock;
    }

    @Override
    public void creating(long zxid) {
        openLog = zxid;
        lock.beforeLog(zxid);
    }

    @Override
    public void ended() {
        openLog = -1;
    }

    /** Any thread. */
    boolean isClosed(long logZxid) {
        return logZxid != openLog;
    }

    @Override
    public void extending(long bytes) {
        space.log().reserveFile().releaseFor(bytes);
    }

    @Override
    public boolean mayPreallocate(long bytes) {
        return !space.isEnforced() || space.log().reserveFile().availableBytes() >= 3 * bytes;
    }

    @Override
    public void forced(long records, long tookNanos) {
        counters.record(Metric.FSYNCTIME, TimeUnit.NANOSECONDS.toMillis(tookNanos));
        counters.record(Metric.SYNC_PROCESSOR_BATCH_SIZE, records);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    public void slowForce(long tookMs, long fileBytes) {
        slowForces = slowForces + 1;
        LOG.warn(
                "fsync-ing the write ahead log in {} took {}ms which will adversely effect operation latency."
                        + "File size is {} bytes. See the ZooKeeper troubleshooting guide",
                Thread.currentThread().getName(),
                tookMs,
                fileBytes);
    }

    long slowForces() {
        return slowForces;
    }
}
