package io.paddock.server.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.HeapRegions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void theReservedSharesFitBesideAFullTreeAndItsReserve() {
        assertThat(budgets()).allSatisfy(budget -> {
            long tree = budget.treeBytes() + new Capacity(budget.treeBytes(), DiskLevel.NORMAL).reserveBytes();
            long others = budget.catchUpQueueBytes()
                    + budget.snapshotCopyBytes()
                    + budget.requestBytes()
                    + budget.clientStateBytes();
            assertThat(tree + others).isLessThan(budget.heapBytes() - 8 * MIB);
        });
    }

    @Test
    void theTreeGetsAtLeastHalfOfTheDefaultHeapAndOfAnyLargerOne() {
        assertThat(new MemoryBudget(1000 * MIB, 1000 * MIB, 64).treeBytes()).isGreaterThan(500 * MIB);
        assertThat(budgets())
                .filteredOn(budget -> budget.heapBytes() >= 1024 * MIB)
                .allSatisfy(budget -> assertThat(budget.treeBytes()).isGreaterThan(budget.heapBytes() / 2));
    }

    @Test
    void aLearnerCanReceiveAFullTreeBesideTheOneThatItKeepsInTheHeap() {
        assertThat(budgets())
                .allSatisfy(budget -> assertThat(budget.secondTreeBytes()
                                + budget.treeBytes()
                                + budget.diskBacklogBytes(budget.heapBytes()))
                        .isLessThan(budget.heapBytes()));
    }

    @Test
    void theLimitsOnRecentTransactionsFitWithinTheReservedMemory() {
        assertThat(budgets()).allSatisfy(budget -> {
            assertThat(budget.extendedCommitLogBytes()).isLessThanOrEqualTo(budget.commitLogBytes());
            assertThat(budget.commitLogBytes() + budget.uncommittedBytes()).isLessThan(budget.learnerQueueBytes());
            assertThat(budget.diskBacklogBytes(budget.heapBytes()))
                    .isBetween(2 * budget.uncommittedBytes(), budget.learnerQueueBytes());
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

    /**
     * Not listed are the shares that one request of any size may exceed: {@link ByteSemaphore} for frames, requests and huge responses, uncommitted
     * writes, the commit log, a snapshot's copies, a client's first response, and the last part of a multiRead.
     */
    @ParameterizedTest(name = "jute.maxbuffer {0}")
    @ValueSource(ints = {1_048_575, 4 << 20, 50_000_000, 1 << 30, Integer.MAX_VALUE})
    void noShareIsSmallerThanOneRequest(int juteMaxBuffer) {
        assertThat(budgets()).allSatisfy(budget -> {
            long request = Math.min(juteMaxBuffer, budget.largestRequestBytes(0));
            long counted = HeapRegions.bytesOfArray(request);
            long tree = budget.treeBytes() + new Capacity(budget.treeBytes(), DiskLevel.NORMAL).reserveBytes();
            long used = tree + budget.clientStateBytes();
            long besideFullTree = Math.min(juteMaxBuffer, budget.largestRequestBytes(tree));

            assertThat(budget.largestRequestBytes(Long.MAX_VALUE)).isGreaterThan(4 << 20);
            assertThat(budget.heapBytes() - tree).isGreaterThan(8 * besideFullTree);
            assertThat(budget.treeBytes()).isGreaterThan(counted);
            assertThat(budget.diskBacklogBytes(used)).isGreaterThan(HeapRegions.bytesOfArray(besideFullTree));
            assertThat(budget.inputBytes()).isGreaterThan(request);
            assertThat(budget.fileRecordBytes()).isGreaterThan(request);
            assertThat((long) budget.responseBytes(budget.heapBytes())).isGreaterThanOrEqualTo(request);
            // The longest packet of a link does not count, so each link holds two.
            assertThat(budget.learnerQueueBytes()).isGreaterThan(request + budget.uncommittedBytes());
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
            64     | 1     | 16            | 16             | 4         | 8        | 21
            64     | 64    | 16            | 16             | 2         | 8        | 21
            256    | 2     | 64            | 64             | 16        | 32       | 120
            1024   | 4     | 128           | 256            | 64        | 128      | 543
            1024   | 16    | 128           | 256            | 32        | 128      | 531
            65536  | 64    | 8192          | 16384          | 256       | 8192     | 39001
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
