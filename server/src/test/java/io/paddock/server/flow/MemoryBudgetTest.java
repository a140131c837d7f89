package io.paddock.server.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Leading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {

    private static final long MIB = 1 << 20;

    /** Heaps from 64 MB to 64 GB, each with the default and with the smallest supported direct memory, and with 1 to 64 event loops. */
    private static List<MemoryBudget> budgets() {
        List<MemoryBudget> budgets = new ArrayList<>();
        for (long heap = 64 * MIB; heap <= 65_536 * MIB; heap += Long.highestOneBit(heap) / 4) {
            for (int loops = 1; loops <= 64; loops++) {
                budgets.add(new MemoryBudget(heap, heap, loops));
                budgets.add(new MemoryBudget(heap, 64 * MIB, loops));
            }
        }
        return budgets;
    }

    private static long reservedHeap(MemoryBudget budget, int multiReads) {
        Map<String, Long> shares = budget.shares();
        return shares.get("catch_up_queue")
                + shares.get("snapshot_copy")
                + shares.get("deferred_reads")
                + shares.get("listing_cache")
                + shares.get("event_loop_buffers")
                + multiReads * shares.get("multi_read");
    }

    @Test
    void theReservedSharesFitWithAMultiReadOnEveryLoopIfEachLoopHas24MegabytesOfHeap() {
        assertThat(budgets())
                .filteredOn(budget -> budget.heapBytes() >= 24 * MIB * budget.eventLoops())
                .isNotEmpty()
                .allSatisfy(budget -> {
                    assertThat(reservedHeap(budget, budget.eventLoops())).isLessThanOrEqualTo(budget.heapBytes());
                    assertThat(budget.treeBytes()).isPositive();
                });
    }

    @Test
    void theTreeGetsWhatTheReservedSharesLeave() {
        assertThat(budgets())
                .allSatisfy(budget -> assertThat(budget.treeBytes())
                        .isEqualTo(Math.max(0, budget.heapBytes() - reservedHeap(budget, 1))));
    }

    @Test
    void everyLimitOnTheNewestTransactionsIsWithinTheOneThatIsReserved() {
        assertThat(budgets()).allSatisfy(budget -> {
            assertThat(budget.extendedCommitLogBytes()).isLessThanOrEqualTo(budget.commitLogBytes());
            assertThat(budget.commitLogBytes() + Leading.OUTSTANDING_BYTES_MAX).isLessThan(budget.learnerQueueBytes());
            assertThat(budget.diskBacklogBytes(budget.heapBytes()))
                    .isBetween(2 * Leading.OUTSTANDING_BYTES_MAX, budget.learnerQueueBytes());
            assertThat(budget.learnerQueueBytes()).isLessThanOrEqualTo(budget.catchUpQueueBytes());
        });
    }

    @Test
    void theDiskBacklogAndADiffFitBesideAFullTree() {
        assertThat(budgets()).allSatisfy(budget -> {
            long tree = budget.treeBytes();
            assertThat(tree + budget.diskBacklogBytes(tree) + budget.logDiffBytes(tree))
                    .isLessThanOrEqualTo(budget.heapBytes());
        });
    }

    @Test
    void halfOfTheDirectMemoryRemainsForSocketsAndTls() {
        assertThat(budgets()).allSatisfy(budget -> {
            assertThat(2 * budget.outboundBytes() + 2 * budget.observerSyncBytes())
                    .isLessThanOrEqualTo(budget.directBytes() / 2);
            assertThat(budget.outboundBytesPerClient())
                    .isBetween((long) budget.deferredReadBytes(), budget.outboundBytes());
        });
    }

    @Test
    void aMultiReadMayAlwaysReturnWhatAClientAcceptsByDefault() {
        assertThat(budgets())
                .allSatisfy(budget -> assertThat((long) budget.multiReadBytes()).isGreaterThan(MIB));
    }

    @ParameterizedTest(name = "{0} MiB, {1} event loops")
    @CsvSource(delimiter = '|', textBlock = """
            # heap | loops | learner queue | catch-up queue | multiRead | outbound | tree
            64     | 1     | 32            | 32             | 4         | 8        | 15
            64     | 64    | 32            | 32             | 2         | 8        | 0
            256    | 2     | 64            | 64             | 16        | 32       | 140
            1024   | 4     | 128           | 256            | 64        | 128      | 588
            1024   | 16    | 128           | 256            | 32        | 128      | 487
            65536  | 64    | 8192          | 16384          | 256       | 8192     | 44088
            """)
    void theSharesInMebibytes(
            long heap, int loops, long learner, long catchUp, long multiRead, long outbound, long tree) {
        MemoryBudget budget = new MemoryBudget(heap * MIB, Long.MAX_VALUE, loops);
        assertThat(List.of(
                        budget.learnerQueueBytes(),
                        budget.catchUpQueueBytes(),
                        (long) budget.multiReadBytes(),
                        budget.outboundBytes(),
                        budget.treeBytes()))
                .map(bytes -> bytes / MIB)
                .containsExactly(learner, catchUp, multiRead, outbound, tree);
    }
}
