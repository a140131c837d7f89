package io.paddock.server.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.space.LogBudget;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.wire.Proposal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log thread's reports, which must cover only data that is on disk: hazard H41. */
@Timeout(30)
class LogThreadTest {

    private static final Path LOGS = Path.of("/logs");

    private final SimDisk disk = new SimDisk(1);
    private final LinkedBlockingQueue<Long> synced = new LinkedBlockingQueue<>();
    private final AtomicInteger snapshots = new AtomicInteger();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();

    private final Metrics metrics = new Metrics();
    private SnapshotSchedule schedule;

    private LogThread thread(int snapCount) {
        return thread(snapCount, TxnLogListener.NONE);
    }

    private LogThread thread(int snapCount, TxnLogListener listener) {
        disk.createDirectories(LOGS);
        TxnLog log = new TxnLog(disk, LOGS, 0, new TxnLogOptions(4096, true, 1000, -1), listener);
        schedule = new SnapshotSchedule(
                SnapshotSchedule.Options.every(snapCount), new Random(1), () -> snapshots.incrementAndGet() > 0);
        schedule.onAgreed();
        return new LogThread(
                log, schedule, 1000, synced::add, (name, cause) -> fatal.complete(cause), metrics.newCounters());
    }

    private static List<Proposal> proposals(long from, long to) {
        List<Proposal> proposals = new ArrayList<>();
        for (long zxid = from; zxid <= to; zxid++) {
            TxnHeader header = new TxnHeader(1, 2, zxid, 3, OpCode.ERROR);
            proposals.add(Proposal.of(new LoggedTxn(header, new Txn.Failure(ErrorCode.NO_NODE), null)));
        }
        return proposals;
    }

    /** Waits until this zxid has been reported; answers all reports. */
    private List<Long> reportsUpTo(long zxid) throws InterruptedException {
        List<Long> reports = new ArrayList<>();
        while (reports.isEmpty() || reports.get(reports.size() - 1) < zxid) {
            reports.add(synced.take());
        }
        return reports;
    }

    private List<Long> onDisk() throws Exception {
        List<Long> zxids = new ArrayList<>();
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, 1 << 20)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }

    @Test
    void reportedZxidsSurviveAPowerFailureAndOnlyIncrease() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.start();
        for (long zxid = 1; zxid <= 500; zxid += 5) {
            thread.append(proposals(zxid, zxid + 4));
        }
        List<Long> reports = reportsUpTo(500);
        assertThat(reports).isSorted().doesNotHaveDuplicates();
        thread.runLater(log -> {
            disk.crash(SimDisk.Loss.NOTHING_SURVIVES); // On the thread that uses the disk.
            return log;
        });
        thread.stop();
        assertThat(onDisk()).hasSize(500).isSorted();
    }

    @Test
    void theFsyncMarkFollowsEachBatch() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.append(proposals(1, 1));
        thread.runLater(log -> {
            disk.kill();
            return log;
        });
        thread.start();
        thread.stop();
        disk.flip(LOGS.resolve("log.1"), 60, 1);
        assertThatThrownBy(this::onDisk).hasMessageContaining("paddock.forced records");
    }

    @Test
    void aTaskRunsAfterEarlierBatchesAreReportedAndBeforeLaterOnes() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.limitBatches(3);
        for (long zxid = 1; zxid <= 7; zxid++) {
            thread.append(proposals(zxid, zxid));
        }
        thread.runLater(log -> {
            synced.add(-log.forcedZxid());
            return log;
        });
        thread.append(proposals(8, 8));
        thread.start();

        assertThat(reportsUpTo(8)).containsExactly(3L, 6L, 7L, -7L, 8L);
        thread.stop();
    }

    @Test
    void largeRecordsFillBatches() throws Exception {
        LogThread thread = thread(20);
        Txn set = new Txn.SetData(OpCode.SET_DATA, io.paddock.common.Path.ROOT, new byte[256 << 10], 1);
        for (long zxid = 1; zxid <= 30; zxid++) {
            thread.append(List.of(Proposal.of(new LoggedTxn(new TxnHeader(1, 2, zxid, 3, set.type()), set, null))));
        }
        thread.start();
        assertThat(reportsUpTo(30)).startsWith(4L);
        thread.stop();

        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(onDisk()).hasSize(30);
    }

    @Test
    void aProposalForTheLogOnlyHasTheSameRecordAndLengthAsAnEncodedProposal() throws Exception {
        io.paddock.common.Path path = io.paddock.common.Path.of("/\u00e4");
        List<Acl> nonAscii = List.of(new Acl(Acl.READ, new AuthId("digest", "\u00e4:x")));
        List<Txn> txns = new ArrayList<>();
        for (byte[] data : new byte[][] {new byte[70_000], {1, 2}, null, new byte[200_000], {}, {3}}) {
            txns.add(new Txn.SetData(OpCode.SET_DATA, path, data, 1));
            txns.add(new Txn.Create(OpCode.CREATE, path, data, nonAscii, false, 1, 0));
            for (OpCode type : List.of(OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL)) {
                txns.add(new Txn.Create(type, path, data, Acl.OPEN, false, 1, type == OpCode.CREATE_TTL ? 5 : 0));
            }
        }
        List<Proposal> proposals = new ArrayList<>();
        for (Txn txn : txns) {
            long zxid = proposals.size() + 1L;
            TxnDigest digest = zxid % 5 == 0 ? null : new TxnDigest(TxnDigest.VERSION, zxid);
            proposals.add(Proposal.forLogOnly(new LoggedTxn(new TxnHeader(1, 2, zxid, 3, txn.type()), txn, digest)));
        }
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.start();
        thread.append(proposals);
        reportsUpTo(proposals.size());
        thread.stop();

        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, 1 << 20)) {
            for (Proposal proposal : proposals) {
                assertThat(reader.next()).isTrue();
                assertThat(reader.payload()).isEqualTo(proposal.txn().encode()).hasSize(proposal.bytes());
            }
        }
    }

    @Test
    void sessionChurnLeavesNothingQueuedInTheBudget() throws Exception {
        LogBudget budget = new LogBudget();
        List<Proposal> proposals = new ArrayList<>();
        io.paddock.common.Path path = io.paddock.common.Path.of("/ephemeral");
        for (int i = 0; i < 100; i++) {
            for (Txn txn : List.of(
                    new Txn.CreateSession(4_000),
                    new Txn.Create(OpCode.CREATE, path, new byte[i], Acl.OPEN, true, 1, 0),
                    new Txn.CloseSession(Collections.nCopies(i, path)))) {
                TxnHeader header = new TxnHeader(1, 2, proposals.size() + 1L, 3, txn.type());
                proposals.add(Proposal.forLogOnly(new LoggedTxn(header, txn, null)));
            }
        }
        proposals.forEach(proposal -> budget.onAccepted(proposal.bytes()));
        CompletableFuture<Long> logged = new CompletableFuture<>();
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.setWatcher((log, bytes, afterTask) -> {
            logged.complete(bytes);
            return Long.MAX_VALUE;
        });
        thread.append(proposals);
        thread.start();
        long loggedBytes = logged.get();
        thread.stop();

        assertThat(budget.queuedBytes() - loggedBytes).isZero();
    }

    @Test
    void aGroupCommitDelayShowsInItsMetric() throws Exception {
        TxnLogListener slowDisk = new TxnLogListener() {
            @Override
            public void forced(long records, long tookNanos) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        };
        LogThread thread = thread(Integer.MAX_VALUE, slowDisk);
        thread.start();
        Map<String, Number> values = new HashMap<>();
        long zxid = 0;
        do { // The last batch waits for 4 more transactions, unless this thread submits it late.
            for (int txns : new int[] {5, 5, 1}) {
                thread.append(proposals(zxid + 1, zxid + txns));
                zxid += txns;
                reportsUpTo(zxid);
            }
            metrics.forEach(values::put);
        } while (values.get("cnt_group_commit_delay_us").longValue() == 0);
        thread.stop();

        assertThat(values.get("sum_group_commit_delay_us").longValue()).isPositive();
        assertThat(values.get("cnt_group_commit_delay_us").longValue())
                .isLessThan(values.get("cnt_sync_process_time").longValue());
    }

    @Test
    void aLimitOfZeroEndsNoBatch() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.limitBatches(0);
        for (long zxid = 1; zxid <= 20; zxid++) {
            thread.append(proposals(zxid, zxid));
        }
        thread.start();

        assertThat(reportsUpTo(20)).containsExactly(20L);
        thread.stop();
    }

    @Test
    void aFailedFsyncIsFatalAndNothingIsReportedAfterIt() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        thread.start();
        thread.append(proposals(1, 1));
        reportsUpTo(1);
        disk.failForceAfter(0);
        thread.append(proposals(2, 2));
        assertThat(fatal.get(20, TimeUnit.SECONDS)).isInstanceOf(StorageFailure.class);
        thread.append(proposals(3, 3));
        thread.stop();
        assertThat(synced).isEmpty();
        assertThat(snapshots).hasValue(0);
    }

    @Test
    void proposalsQueuedBeforeAStopAreWritten() throws Exception {
        LogThread thread = thread(Integer.MAX_VALUE);
        for (long zxid = 1; zxid <= 50; zxid++) {
            thread.append(proposals(zxid, zxid));
        }
        thread.start();
        thread.stop();
        assertThat(onDisk()).hasSize(50);
        assertThat(reportsUpTo(50)).isNotEmpty();
        assertThat(fatal).isNotDone();
    }

    @Test
    void aLogThatHasGrownIsRolledBeforeASnapshotIsRequested() throws Exception {
        LogThread thread = thread(10);
        thread.start();
        for (long zxid = 1; zxid <= 100; zxid++) {
            thread.append(proposals(zxid, zxid));
            reportsUpTo(zxid);
        }
        thread.stop();
        assertThat(snapshots.get()).isBetween(5, 20);
        assertThat(LogFile.list(disk, LOGS).size()).isBetween(snapshots.get(), snapshots.get() + 1);
        assertThat(onDisk()).hasSize(100);
    }
}
