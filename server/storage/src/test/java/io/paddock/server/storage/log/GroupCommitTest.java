package io.paddock.server.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupCommitTest {

    private static final long FORCE_NANOS = 6_000_000;

    private final GroupCommit groupCommit = new GroupCommit();
    private long nowNanos = -12_345;

    @Test
    void aBatchWaitsForAsManyNewWritesAsTheLastFsyncAcknowledged() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        groupCommit.onAppended(25, 0, nowNanos - 1);
        assertThat(groupCommit.nanosLeft(nowNanos)).isEqualTo(FORCE_NANOS / 3);
        groupCommit.onAppended(24, 0, nowNanos + 1);
        assertThat(groupCommit.nanosLeft(nowNanos + FORCE_NANOS / 3)).isZero();
        assertThat(groupCommit.nanosLeft(nowNanos + 1)).isPositive();
        groupCommit.onAppended(1, 0, nowNanos + 1);
        assertThat(groupCommit.nanosLeft(nowNanos + 1)).isZero();
    }

    @Test
    void withAnEmptyQueueTheWaitStartsAtTheFirstPromptWrite() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        groupCommit.onAppended(1, 0, nowNanos + FORCE_NANOS / 4);
        groupCommit.onAppended(1, 0, nowNanos + FORCE_NANOS / 3);
        assertThat(groupCommit.nanosLeft(nowNanos + FORCE_NANOS / 3)).isEqualTo(FORCE_NANOS / 4);
    }

    @Test
    void aWriteLongAfterTheLastFsyncDoesNotWait() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        groupCommit.onAppended(1, 0, nowNanos + FORCE_NANOS / 2);
        assertThat(groupCommit.nanosLeft(nowNanos + FORCE_NANOS / 2)).isNegative();
    }

    @Test
    void aLoneClientNeverWaits() {
        for (int i = 0; i < 10; i++) {
            assertThat(waitsWith(1)).isFalse();
            force(1, FORCE_NANOS);
        }
    }

    @Test
    void aFastDiskCausesNoWaitEvenAfterOneStall() {
        for (long tookNanos : new long[] {200_000, GroupCommit.SLOW_FSYNC_NANOS - 1, 500 * FORCE_NANOS, 200_000}) {
            force(50, tookNanos);
            assertThat(waitsWith(1)).isFalse();
        }
    }

    @Test
    void largeBatchesWaitOnlyIfTheirSizeDoesNotExplainTheSlowFsync() {
        force(1, 200_000);
        for (int i = 0; i < 2; i++) {
            groupCommit.onAppended(4, 400_000, nowNanos - 1);
            force(4, 2 * GroupCommit.SLOW_FSYNC_NANOS);
        }
        assertThat(waitsWith(1)).isFalse();

        for (int i = 0; i < 2; i++) {
            groupCommit.onAppended(3, 400_000, nowNanos - 1);
            force(4, FORCE_NANOS);
        }
        assertThat(waitsWith(1)).isTrue();
    }

    @Test
    void largeBatchesWaitOnADiskWithHighLatencyAndHighBandwidth() {
        for (int i = 0; i < 2; i++) {
            groupCommit.onAppended(4, 400_000, nowNanos - 1);
            force(4, 2 * GroupCommit.SLOW_FSYNC_NANOS);
        }
        assertThat(waitsWith(1)).isTrue();
    }

    @Test
    void theWaitIsCappedOnAVerySlowDisk() {
        force(50, 500 * FORCE_NANOS);
        force(50, 500 * FORCE_NANOS);
        assertThat(groupCommit.nanosLeft(nowNanos)).isEqualTo(GroupCommit.WAIT_NANOS_MAX);
    }

    @Test
    void waitingBacksOffWhileItGainsLittleAndResumesWhenItHelps() {
        int waits = 0;
        for (int i = 0; i < 20 * GroupCommit.BACKOFF_BATCHES_MAX; i++) {
            waits += waitsWith(30) ? 1 : 0;
            force(100, FORCE_NANOS);
        }
        assertThat(waits).isBetween(15, 30);

        waits = 0;
        for (int i = 0; i < 2 * GroupCommit.BACKOFF_BATCHES_MAX; i++) {
            waits += waitsWith(90) ? 1 : 0;
            force(100, FORCE_NANOS);
        }
        assertThat(waits).isGreaterThanOrEqualTo(GroupCommit.BACKOFF_BATCHES_MAX);
    }

    @Test
    void aBatchIsFullAtItsLimitOfTransactionsOrBytes() {
        groupCommit.onAppended(10, (1 << 20) - 1, nowNanos);
        assertThat(groupCommit.isFull(10)).isTrue();
        assertThat(groupCommit.isFull(11)).isFalse();
        groupCommit.onAppended(1, 1, nowNanos);
        assertThat(groupCommit.isFull(0)).isTrue();

        force(11, FORCE_NANOS);
        groupCommit.onAppended(1, 31 << 20, nowNanos);
        assertThat(groupCommit.isFull(0)).as("a slow disk takes larger batches").isFalse();
        groupCommit.onAppended(1, 1 << 20, nowNanos);
        assertThat(groupCommit.isFull(0)).isTrue();
    }

    private boolean waitsWith(int returned) {
        groupCommit.onAppended(returned, 0, nowNanos);
        return groupCommit.nanosLeft(nowNanos) > 0;
    }

    private void force(int txns, long tookNanos) {
        groupCommit.onAppended(txns - groupCommit.txns(), 0, nowNanos - 1);
        nowNanos += tookNanos;
        groupCommit.onForced(tookNanos, nowNanos);
    }
}
