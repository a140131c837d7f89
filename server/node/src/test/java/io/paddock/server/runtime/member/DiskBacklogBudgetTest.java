package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.paddock.common.Path;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import org.junit.jupiter.api.Test;

class DiskBacklogBudgetTest {

    private static final int MB = 1 << 20;

    private final DiskBacklogBudget room = new DiskBacklogBudget(new MemoryBudget(200 * MB, 200 * MB, 1));
    private final Tree tree = new Tree(1);

    @Test
    void itIsHalfOfWhatTheTreeAndAnOpenCaptureLeave() {
        writeTwoMegabytes();
        assertMegabytes(99);
        TreeCapture capture = tree.capture();
        assertMegabytes(99);
        writeTwoMegabytes();
        assertMegabytes(98);
        tree.setData(tree.find(Path.ROOT), new byte[0], 2, 2, 0);
        assertMegabytes(99);
        capture.close();
        assertMegabytes(100);
    }

    @Test
    void aTreeFromTheLeaderCountsUntilItHasReplacedTheLocalTree() {
        room.onTreeReceived(20 * MB);
        assertMegabytes(90);
        room.onTreeSaved();
        assertMegabytes(100);
    }

    @Test
    void aFullHeapStillAllowsABurst() {
        room.onTreeReceived(199 * MB);
        assertMegabytes(37.5);
    }

    @Test
    void watchesAndConnectionsCountToo() {
        assertThat((double) room.budgetBytes(tree, 40 * MB) / MB).isCloseTo(80, within(0.1));
    }

    private void writeTwoMegabytes() {
        tree.setData(tree.find(Path.ROOT), new byte[2 * MB - 1000], 1, 1, 0);
    }

    private void assertMegabytes(double expected) {
        assertThat((double) room.budgetBytes(tree, 0) / MB).isCloseTo(expected, within(0.1));
    }
}
