package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A new ACL, or new data of the same length, overwrites the old array, unless an image still refers to that array. */
class OverwriteTest {
    private record Open(TreeCapture capture, Map<Path, Images.Image> seen) {}

    private final Tree tree = new Tree(1);
    private long zxid;

    @Test
    void anArrayIsReusedUnlessAnImageRefersToIt() {
        int node = create("/a");
        byte[] first = set(node, new byte[] {1});
        assertThat(set(node, new byte[] {2})).isSameAs(first);

        try (TreeCapture capture = tree.capture()) {
            byte[] second = set(node, new byte[] {3});
            assertThat(second).isNotSameAs(first);
            assertThat(set(node, new byte[] {4})).isSameAs(second);
            assertThat(Images.of(capture).get(Path.of("/a")).data().get(0)).isEqualTo((byte) 2);
        }
    }

    @Test
    void lentDataIsNotOverwrittenAndLendingDoesNotChangeTheZnode() {
        int node = create("/a");
        set(node, new byte[] {1});
        Stat before = tree.stat(node);
        Slice lent = tree.lendData(node);
        assertThat(tree.stat(node)).isEqualTo(before);

        byte[] second = set(node, new byte[] {2});
        assertThat(lent.toArray()).containsExactly(1);
        assertThat(tree.data(node)).containsExactly(2);
        assertThat(set(node, new byte[] {3})).isSameAs(second);
    }

    @Test
    void aNewAclNeverCopiesLargeDataUnlessAnImageRefersToIt() {
        int node = create("/a");
        byte[] data = new byte[100_000];
        new Random(1).nextBytes(data);
        byte[] first = set(node, data);
        Slice lent = tree.lendData(node);
        for (List<Acl> acl : List.of(Acl.OPEN, Acl.READ_ONLY, Acl.OPEN, Acl.READ_ONLY)) {
            tree.setAcl(node, acl, tree.aversion(node) + 1);
            assertThat(tree.znodes().packed(node)).isSameAs(first);
            assertThat(tree.acl(node)).isEqualTo(acl);
            assertThat(tree.digest()).isEqualTo(Images.digest(tree));
        }
        assertThat(lent.toArray()).isEqualTo(data);

        try (TreeCapture capture = tree.capture()) {
            Map<Path, Images.Image> seen = Images.of(capture);
            tree.setAcl(node, Acl.OPEN, 5);
            byte[] second = tree.znodes().packed(node);
            tree.setAcl(node, Acl.READ_ONLY, 6);
            assertThat(tree.znodes().packed(node)).isSameAs(second);
            assertThat(Images.of(capture)).isEqualTo(seen);
        }
        assertThat(tree.aversion(node)).isEqualTo(6);
        assertThat(tree.data(node)).isEqualTo(data);
    }

    @Test
    void aLargeZnodeFromASnapshotTakesANewAclInPlace() {
        byte[] packed = Znode.packPersisted(new byte[2_000], 0, 1, 0, 2_000, AclTable.OPEN, 0);
        assertThat(Znode.aclId(packed)).isEqualTo(AclTable.OPEN);
        assertThat(Znode.tryOverwriteAcl(packed, 3, 1)).isTrue();
        assertThat(List.of(Znode.aclId(packed), Znode.aversion(packed), Znode.dataLength(packed)))
                .containsExactly(3, 1, 2_000);
    }

    @Test
    void emptyDataIsNotNullData() {
        int node = create("/a");
        for (byte[] data : new byte[][] {{}, {}, null, null, {}}) {
            set(node, data);
            assertThat(tree.data(node)).isEqualTo(data);
        }
    }

    @Test
    void overlappingImagesStayUnchangedInAnyOrderOfClosing() {
        Random random = new Random(19);
        int[] nodes = new int[1_200];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = create("/n" + i);
        }
        List<Open> open = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            if (random.nextInt(4) >= open.size()) {
                TreeCapture capture = tree.capture();
                open.add(new Open(capture, Images.of(capture)));
            } else {
                Open ending = open.remove(random.nextInt(open.size()));
                assertThat(Images.of(ending.capture())).as("step %d", step).isEqualTo(ending.seen());
                assertThat(Images.digest(ending.seen()))
                        .isEqualTo(ending.capture().digest());
                ending.capture().close();
            }
            for (int left = random.nextInt(3) * 500; left > 0; left--) {
                set(nodes[random.nextInt(nodes.length)], new byte[] {(byte) left});
            }
        }
    }

    private int create(String path) {
        return tree.create(Path.of(path), null, null, 0, -1, ++zxid, 1);
    }

    /** Answers the packed form. */
    private byte[] set(int node, byte[] data) {
        tree.setData(node, data, tree.version(node) + 1, ++zxid, zxid);
        return tree.znodes().packed(node);
    }
}
