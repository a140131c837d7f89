package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No single step copies or rehashes something for every znode. Such a step allocates several bytes for each znode, so the tests count allocated bytes. */
@Tag("long")
class LargeTreeStepsTest {

    private static final int ZNODES = 300_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Tree tree = new Tree(1);
    private final int parent = tree.create(Path.of("/p"), null, null, 0, -1, 1, 1);

    @Test
    void noCreationOfAContainerOrAParentAllocatesInProportionToTheTree() {
        long most = 0;
        for (int i = 0; i < ZNODES / 2; i++) {
            Path container = Path.of("/p/" + i);
            Path child = Path.of("/p/" + i + "/c");
            long zxid = 2L + i;
            most = Math.max(most, allocatedBy(() -> {
                tree.create(container, null, null, EphemeralOwner.CONTAINER, -1, zxid, 1);
                tree.create(child, null, null, 0, -1, zxid, 1);
            }));
        }

        assertThat(most).isLessThan(ZNODES);
    }

    @Test
    void aSnapshotOfAFullHeapCopiesNoReferencesWhileLittleChanges() {
        fill();
        WireOutput out = new WireOutput(1 << 10);
        try (TreeCapture capture = tree.capture()) {
            long bytes = allocatedBy(() -> {
                capture.readOnce(0, 1 << 20);
                capture.writeNodes(out, out::clear);
            });

            assertThat(bytes).isLessThan(ZNODES);
        }
    }

    @Test
    void capturedChildrenStayAsTheyWereWhileTheTreeChanges() {
        fill();
        WireOutput expected = new WireOutput();
        tree.writeChildren(parent, expected);
        // Several event loops may hold the tree lock at once.
        List<ChildrenCapture> captures = IntStream.range(0, 200)
                .parallel()
                .mapToObj(i -> tree.captureChildren(parent))
                .toList();
        ChildrenCapture open = captures.get(77);
        captures.stream().filter(capture -> capture != open).forEach(ChildrenCapture::close);

        for (int i = 0; i < ZNODES; i += 1_000) {
            tree.delete(tree.find(Path.of("/p/" + i)), ZNODES + 2L);
            tree.create(Path.of("/p/new" + i), null, null, 0, -1, ZNODES + 3L + i, 1);
        }
        WireOutput encoded = new WireOutput();
        open.encode(piece -> encoded.raw(piece.in(), piece.from(), piece.length()));

        assertThat(encoded.toByteArray()).isEqualTo(expected.toByteArray());
        assertThat(open.length()).isEqualTo(expected.size());
        assertThat(tree.capturedBytes()).isPositive();
        open.close();
        assertThat(tree.capturedBytes()).isZero();
    }

    @Test
    void noMapOfTheAclTableHasMoreThanASmallShareOfTheAcls() {
        AclTable acls = new AclTable();
        int count = 20_000;
        for (int i = 0; i < count; i++) {
            acls.acquire(List.of(new Acl(Acl.READ, new AuthId("sasl", "user" + i))));
        }

        assertThat(acls.largestSegment()).isLessThan(count / 32);
    }

    private void fill() {
        for (int i = 0; i < ZNODES; i++) {
            tree.create(Path.of("/p/" + i), null, null, 0, -1, 2L + i, 1);
        }
    }

    private static long allocatedBy(Runnable step) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        step.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
