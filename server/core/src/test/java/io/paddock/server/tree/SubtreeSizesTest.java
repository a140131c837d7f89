package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubtreeSizesTest {

    private final Tree tree = new Tree(1);
    private long zxid;

    private void create(String path, int dataBytes, List<Acl> acl) {
        Path parent = Path.of(path).parent();
        if (tree.find(parent) == Tree.NONE) {
            create(parent.toString(), 0, Acl.OPEN);
        }
        tree.create(Path.of(path), new byte[dataBytes], acl, 0, -1, ++zxid, 0);
    }

    private void fill(String parent, int children, int dataBytes) {
        for (int i = 0; i < children; i++) {
            create(parent + "/n" + i, dataBytes, Acl.OPEN);
        }
    }

    private List<Subtree> largest() {
        try (TreeCapture capture = tree.capture()) {
            return capture.largestSubtrees();
        }
    }

    private List<String> names() {
        return largest().stream()
                .map(entry -> (entry.isRemainder() ? "rest of " : "") + entry.path())
                .toList();
    }

    @Test
    void theParentOfManyChildrenIsNamedAndNotItsAncestors() {
        fill("/app/config", 10, 100);
        fill("/app/jobs/queue", 10_000, 0);
        fill("/other", 10, 100);
        assertThat(names()).containsExactly("/app/jobs/queue");
        assertThat(largest().get(0).znodes()).isEqualTo(10_001);
    }

    @Test
    void manySmallSubtreesCountTowardTheirCommonAncestor() {
        for (int tenant = 0; tenant < 200; tenant++) {
            fill("/app/tenants/t" + tenant, 10, 50);
        }
        assertThat(names()).containsExactly("/app/tenants");
    }

    @Test
    void entriesDoNotOverlapAndUseTheEstimateOfTheLimit() {
        fill("/a", 300, 100);
        fill("/a/big", 600, 100);
        fill("", 100, 100);
        assertThat(names()).containsExactly("/a/big", "rest of /a", "rest of /");
        assertThat(largest().stream().mapToLong(Subtree::bytes).sum()).isEqualTo(tree.heapBytes());
        assertThat(largest().stream().mapToInt(Subtree::znodes).sum()).isEqualTo(tree.size());
    }

    @Test
    void distinctAclsCountAndASharedOneCountsOnce() {
        for (int i = 0; i < 100; i++) {
            create("/shared/n" + i, 0, digest("x".repeat(2000)));
            create("/distinct/n" + i, 0, digest("x".repeat(2000) + i));
        }
        assertThat(names().get(0)).isEqualTo("/distinct");
        assertThat(largest().get(0).bytes()).isGreaterThan(tree.heapBytes() * 9 / 10);
    }

    private static List<Acl> digest(String user) {
        return List.of(new Acl(Acl.ALL, new AuthId("digest", user + ":hash")));
    }

    @Test
    void aDeepChainIsCountedAtTheDepthLimit() {
        fill("/d".repeat(200), 5000, 100);
        assertThat(names()).containsExactly("/d".repeat(64));
    }

    @Test
    void aCaptureThatReleasesItsZnodesShowsTheMomentOfTheCapture() {
        fill("/before/queue", 200, 2000);
        try (TreeCapture capture = tree.capture()) {
            capture.readOnce(0, 1 << 20);
            fill("/after", 1000, 2000);
            assertThat(capture.largestSubtrees()).extracting(Subtree::path).containsExactly(Path.of("/before/queue"));
        }
    }
}
