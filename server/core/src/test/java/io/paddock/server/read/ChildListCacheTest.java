package io.paddock.server.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChildListCacheTest {

    private static final int BYTES_MAX = 2_000;

    private final Tree tree = new Tree(1);
    private final ChildListCache listings = new ChildListCache(tree, BYTES_MAX);
    private long zxid;

    @Test
    void aListIsKeptFromTheSecondRequestUntilItChanges() {
        fill("/a", ChildListCache.CHILDREN_MIN);
        list("/a");
        assertThat(listings.bytes()).isZero();
        list("/a");
        assertThat(listings.bytes()).isPositive();
        list("/a");

        zxid++;
        create("/a/new");
        list("/a");
        assertThat(listings.bytes()).isZero();
    }

    @Test
    void aListThatIsTooLongDisplacesNoOther() {
        fill("/a", ChildListCache.CHILDREN_MIN);
        fill("/long", BYTES_MAX);
        List.of("/a", "/a").forEach(this::list);
        long kept = listings.bytes();

        List.of("/long", "/long", "/long").forEach(this::list);

        assertThat(listings.bytes()).isEqualTo(kept);
    }

    @Test
    void aZnodeThatReusesANodeNumberDoesNotInheritTheCachedList() {
        List<String> children = fill("/a", ChildListCache.CHILDREN_MIN);
        List.of("/a", "/a").forEach(this::list);
        int number = tree.find(Path.of("/a"));
        zxid++;
        children.forEach(this::delete);
        delete("/a");

        fill("/b", ChildListCache.CHILDREN_MIN);

        assertThat(tree.find(Path.of("/b"))).isEqualTo(number);
        list("/b");
    }

    /** Several changes share a zxid, as those of a multi do. */
    @Test
    void cachedListsMatchTheTreeAfterRandomChanges() {
        Random random = new Random(1);
        List<List<String>> families = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            families.add(fill("/p" + i, 2 * ChildListCache.CHILDREN_MIN));
        }
        for (int step = 0; step < 20_000; step++) {
            int parent = random.nextInt(families.size());
            List<String> family = families.get(parent);
            zxid++;
            for (int part = random.nextInt(8) - 4; part > 0; part--) {
                if (random.nextInt(4 * ChildListCache.CHILDREN_MIN) < family.size()) {
                    delete(family.remove(random.nextBoolean() ? family.size() - 1 : random.nextInt(family.size())));
                } else {
                    family.add(create("/p" + parent + "/" + step + "-" + part));
                }
            }
            list("/p" + parent);
            assertThat(listings.bytes()).isBetween(0L, (long) BYTES_MAX);
        }
    }

    private void list(String path) {
        int node = tree.find(Path.of(path));
        WireOutput expected = new WireOutput().int32(7);
        tree.writeChildren(node, expected);
        WireOutput listed = new WireOutput().int32(7);
        listings.write(node, listed);
        assertThat(listed.toByteArray()).isEqualTo(expected.toByteArray());
    }

    private List<String> fill(String parent, int count) {
        zxid++;
        create(parent);
        List<String> children = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            children.add(create(parent + parent + i));
        }
        return children;
    }

    private String create(String text) {
        Path path = Path.of(text);
        tree.create(tree.find(path.parent()), path, null, Acl.OPEN, 0, -1, zxid, 0);
        return text;
    }

    private void delete(String path) {
        tree.delete(tree.find(Path.of(path)), zxid);
    }
}
