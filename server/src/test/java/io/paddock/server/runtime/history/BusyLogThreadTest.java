package io.paddock.server.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.storage.io.SimDisk;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.Proposal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large batches that follow each other without a pause are all fsynced and reported. */
@Timeout(30)
class BusyLogThreadTest {
    private static final Path LOGS = Path.of("/logs");
    private static final int BATCH_TXNS = 200;

    /** The log is rolled within so many batches, but not before they count as large. */
    private static final int ROLL_BATCHES = 20;

    private final SimDisk disk = new SimDisk(1);
    private final List<Long> reports = new CopyOnWriteArrayList<>();
    private final List<Long> reportedAtSnapshots = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> allReported = new CompletableFuture<>();
    private final TxnLog log = new TxnLog(disk, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
    private final SnapshotSchedule schedule = new SnapshotSchedule(
            ROLL_BATCHES * BATCH_TXNS, 0, 1, new Random(1), () -> reportedAtSnapshots.add(lastReport()));
    private final LogThread thread = new LogThread(
            log,
            schedule,
            BATCH_TXNS,
            this::onSynced,
            (name, cause) -> allReported.completeExceptionally(cause),
            new Metrics().newCounters());

    /** Only changed before the thread starts. */
    private long lastZxid;

    BusyLogThreadTest() {
        disk.createDirectories(LOGS);
        schedule.onAgreed();
    }

    @AfterEach
    void end() throws InterruptedException {
        thread.stop();
    }

    @Test
    void theLastOnesAreForcedThoughNothingFollows() throws Exception {
        handOver(ROLL_BATCHES + 5);
        thread.start();
        allReported.join();

        assertThat(reports).isSorted().doesNotHaveDuplicates();
        assertThat(thread.stop()).isTrue();
        assertThat(schedule.logIsUncached()).isTrue();
        assertThat(onDiskAfterCrash()).isEqualTo(lastZxid);
    }

    @Test
    void aTaskFindsAllThatCameBeforeItOnDiskAndReported() {
        handOver(ROLL_BATCHES + 5);
        long before = lastZxid;
        CompletableFuture<List<Long>> found = new CompletableFuture<>();
        thread.runLater(same -> {
            found.complete(List.of(same.forcedZxid(), lastReport()));
            return same;
        });
        handOver(1);
        thread.start();
        allReported.join();

        assertThat(found.join()).containsExactly(before, before);
        assertThat(reports).contains(before);
    }

    @Test
    void aRollLeavesNoneUnreported() {
        handOver(3 * ROLL_BATCHES);
        thread.start();
        allReported.join();

        assertThat(reportedAtSnapshots).hasSizeGreaterThan(1).allMatch(zxid -> zxid % BATCH_TXNS == 0);
    }

    private void onSynced(long zxid) {
        assertThat(zxid).isLessThanOrEqualTo(log.forcedZxid());
        reports.add(zxid);
        if (zxid == lastZxid) {
            allReported.complete(null);
        }
    }

    private long lastReport() {
        return reports.get(reports.size() - 1);
    }

    private void handOver(int batches) {
        Txn set = new Txn.SetData(OpCode.SET_DATA, io.paddock.common.Path.ROOT, new byte[1000], 1);
        for (int batch = 0; batch < batches; batch++) {
            List<Proposal> proposals = new ArrayList<>();
            while (proposals.size() < BATCH_TXNS) {
                lastZxid++;
                proposals.add(
                        Proposal.of(new LoggedTxn(new TxnHeader(1, 2, lastZxid, 3, set.type()), set, null), null));
            }
            thread.append(proposals);
        }
    }

    private long onDiskAfterCrash() throws Exception {
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        long count = 0;
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, 1 << 20)) {
            while (reader.next()) {
                count++;
            }
        }
        return count;
    }
}
