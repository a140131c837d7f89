package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ACLs can take most of a tree's heap, so the tree's size estimates must include them. */
class AclMemoryTest {

    private static final int ZNODES = 100;
    private static final int BYTES = 10_000;
    private static final long ALL_BYTES = (long) ZNODES * BYTES;

    private final Tree tree = new Tree(1);

    @Test
    void eachListCountsOnceAndAsLongAsItIsUsed() {
        long heapBefore = tree.heapBytes();
        long encodedBefore = tree.aclBytes();
        for (int i = 0; i < 2 * ZNODES; i++) {
            tree.create(path(i), null, listOf(i / 2), 0, -1, 1 + i, 1);
        }
        assertThat(tree.heapBytes() - heapBefore).isBetween(ALL_BYTES, ALL_BYTES + ALL_BYTES / 10);
        assertThat(tree.aclBytes()).isEqualTo(encodedTableBytes());

        for (int i = 0; i < 2 * ZNODES; i++) {
            tree.delete(tree.find(path(i)), 1_000 + i);
        }
        assertThat(tree.heapBytes()).isEqualTo(heapBefore);
        assertThat(tree.aclBytes()).isEqualTo(encodedBefore);
    }

    @Test
    void aclsReduceTheMemoryThatASnapshotMayRetain() {
        for (int i = 0; i < ZNODES; i++) {
            tree.create(path(i), new byte[BYTES], listOf(i), 0, -1, 1 + i, 1);
        }
        try (TreeCapture capture = tree.capture()) {
            ReadOnceTest.readOnce(capture, 3 * ALL_BYTES);
            for (int i = 0; i < ZNODES; i++) {
                tree.setData(tree.find(path(i)), new byte[BYTES], 1, 1_000 + i, 1);
            }
            assertThatThrownBy(capture::requireRoom).isInstanceOf(TreeCapture.Outgrown.class);
        }
    }

    @Test
    void aCaptureKeepsTheListsOfADiscardedTree() {
        tree.create(path(0), null, listOf(0), 0, -1, 1, 1);
        try (TreeCapture capture = tree.capture()) {
            tree.discard();
            assertThat(capture.acls()).containsValue(listOf(0));
        }
    }

    private long encodedTableBytes() {
        WireOutput out = new WireOutput();
        try (TreeCapture capture = tree.capture()) {
            capture.acls().forEach((id, list) -> Acl.writeList(out.int64(id), list));
        }
        return out.size();
    }

    private static Path path(int number) {
        return Path.of("/" + number);
    }

    private static List<Acl> listOf(int number) {
        return List.of(new Acl(Acl.ALL, new AuthId("sasl", number + "a".repeat(BYTES))));
    }
}
