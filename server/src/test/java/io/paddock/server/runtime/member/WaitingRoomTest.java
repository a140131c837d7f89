package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.paddock.common.Path;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import org.junit.jupiter.api.Test;

class WaitingRoomTest {

    private static final int MB = 1 << 20;

    private final WaitingRoom room = new WaitingRoom(100 * MB);
    private final Tree tree = new Tree(1);

    @Test
    void itIsHalfOfWhatTheTreeAndAnOpenCaptureLeave() {
        writeTwoMegabytes();
        assertMegabytes(49);
        TreeCapture capture = tree.capture();
        assertMegabytes(49);
        writeTwoMegabytes();
        assertMegabytes(48);
        capture.close();
        assertMegabytes(49);
    }

    @Test
    void aLeadersTreeCountsUntilItHasReplacedOurs() {
        room.onTreeReceived(20 * MB);
        assertMegabytes(40);
        room.onTreeSaved();
        assertMegabytes(50);
    }

    @Test
    void aFullHeapStillBearsABurst() {
        room.onTreeReceived(99 * MB);
        assertMegabytes(32);
    }

    private void writeTwoMegabytes() {
        tree.setData(tree.find(Path.ROOT), new byte[2 * MB], 1, 1, 0);
    }

    private void assertMegabytes(double expected) {
        assertThat((double) room.bytesBeside(tree) / MB).isCloseTo(expected, within(0.1));
    }
}
