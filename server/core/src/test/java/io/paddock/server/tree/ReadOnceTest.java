package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The heap that a capture retains while the tree's data is overwritten. */
class ReadOnceTest {

    private static final int ZNODES = 100;
    private static final int BYTES = 10_000;
    private static final long ALL_BYTES = (long) ZNODES * BYTES;

    private final Tree tree = new Tree(1);
    private final List<Integer> nodes = new ArrayList<>();

    @BeforeEach
    void fill() {
        tree.create(Path.of("/folder"), null, null, 0, -1, 1, 1);
        for (int i = 0; i < ZNODES; i++) {
            nodes.add(tree.create(Path.of("/folder/" + i), data(0), null, 0, -1, 2 + i, 1));
        }
    }

    @Test
    void aReadOnceCaptureGivesTheSameBytesAndAffectsNeitherTheTreeNorOtherCaptures() {
        try (TreeCapture once = tree.capture();
                TreeCapture other = tree.capture()) {
            readOnce(once, 10 * ALL_BYTES);
            byte[] written = bytes(once, () -> {});

            assertThat(bytes(other, () -> {})).isEqualTo(written);
            assertThat(nodes).allSatisfy(n -> assertThat(tree.data(n)).isEqualTo(data(0)));
        }
    }

    @Test
    void replacedDataCountsOnceAndOnlyUntilItIsWritten() {
        try (TreeCapture capture = tree.capture()) {
            readOnce(capture, 10 * ALL_BYTES);
            assertThat(capture.keptBytes()).isZero();
            rewrite(ZNODES / 2, 1);
            rewrite(ZNODES / 2, 2);
            assertThat(capture.keptBytes()).isCloseTo(ALL_BYTES / 2, withinPercentage(2));

            bytes(capture, () -> {});

            assertThat(capture.keptBytes()).isLessThan(BYTES);
        }
    }

    @Test
    void aCaptureAbortsBeforeTheHeapIsFull() {
        try (TreeCapture capture = tree.capture()) {
            readOnce(capture, 3 * ALL_BYTES / 2);
            rewrite(ZNODES / 2, 1);

            assertThatThrownBy(() -> bytes(capture, () -> {})).isInstanceOf(TreeCapture.Outgrown.class);
        }
    }

    @Test
    void aCaptureSurvivesOneReplacedZnodeOfAnySizeButNotTwo() {
        byte[] large = new byte[3 << 20];
        int first = tree.create(Path.of("/first"), large, null, 0, -1, 200, 1);
        int second = tree.create(Path.of("/second"), large, null, 0, -1, 201, 1);
        try (TreeCapture capture = tree.capture()) {
            capture.readOnce(0, ALL_BYTES);
            tree.setData(first, large, 1, 202, 2);
            capture.requireRoom();

            tree.setData(second, large, 1, 203, 2);
            assertThatThrownBy(capture::requireRoom).isInstanceOf(TreeCapture.Outgrown.class);
        }
    }

    @Test
    void aCaptureReportsLowMemoryLongBeforeItAborts() {
        try (TreeCapture capture = tree.capture()) {
            readOnce(capture, 3 * ALL_BYTES / 2);
            assertThat(capture.runsShortOfRoom()).isFalse();

            rewrite(ZNODES / 10, 1);

            assertThat(capture.runsShortOfRoom()).isTrue();
            capture.requireRoom();
        }
    }

    @Test
    void aCaptureCompletesInASmallHeapIfItStaysAheadOfTheWrites() {
        byte[] before;
        try (TreeCapture capture = tree.capture()) {
            before = bytes(capture, () -> {});
        }
        try (TreeCapture capture = tree.capture()) {
            readOnce(capture, 3 * ALL_BYTES / 2);
            int[] written = new int[1];

            byte[] meanwhile = bytes(capture, () -> {
                if (++written[0] == 9 * ZNODES / 10) {
                    rewrite(ZNODES, 1);
                }
            });

            assertThat(meanwhile).isEqualTo(before);
        }
    }

    @Test
    void manySmallZnodesDoNotDelayTheReleaseOfLargeOnes() {
        for (int i = 0; i < ALL_BYTES / 900; i++) {
            tree.create(Path.of("/short" + i), null, null, 0, -1, 1_000 + i, 1);
        }
        try (TreeCapture capture = tree.capture()) {
            readOnce(capture, 7 * ALL_BYTES / 4);
            int[] written = new int[1];

            bytes(capture, () -> {
                if (++written[0] == 9 * ZNODES / 10) {
                    rewrite(ZNODES, 1);
                }
            });

            assertThat(written[0]).isEqualTo(tree.size());
        }
    }

    @Test
    void longDataIsNotCopiedAsAWhole() {
        byte[] data = new byte[7_000_000];
        new SplittableRandom(1).nextBytes(data);
        tree.setData(tree.find(Path.ROOT), data, 1, 500, 2);
        WireOutput buffer = new WireOutput();
        WireOutput file = new WireOutput();

        try (TreeCapture capture = tree.capture()) {
            capture.writeNodes(buffer, () -> {
                file.raw(buffer.array(), 0, buffer.size());
                buffer.clear();
            });
        }

        assertThat(buffer.array().length).isLessThan(data.length / 3);
        WireInput root = new WireInput(file.toByteArray());
        assertThat(root.buffer()).isEmpty();
        assertThat(Arrays.mismatch(root.buffer(), data)).isEqualTo(-1);
    }

    @Test
    void theTreeTracksItsHeapUsage() {
        rewrite(ZNODES, 1);
        assertThat(tree.heapBytes()).isCloseTo(ALL_BYTES, withinPercentage(2));
        nodes.forEach(n -> tree.delete(n, 1_000));
        assertThat(tree.heapBytes()).isLessThan(BYTES);
    }

    private void rewrite(int count, int version) {
        nodes.subList(0, count).forEach(n -> tree.setData(n, data(version), version, 500 + version, 2));
    }

    private static byte[] data(int version) {
        byte[] data = new byte[BYTES];
        Arrays.fill(data, (byte) version);
        return data;
    }

    private static byte[] bytes(TreeCapture capture, Runnable afterEach) {
        WireOutput out = new WireOutput();
        capture.writeNodes(out, afterEach);
        return out.toByteArray();
    }

    static void readOnce(TreeCapture capture, long heapBytes) {
        capture.readOnce(heapBytes / 8 * 7, heapBytes / 16);
    }
}
