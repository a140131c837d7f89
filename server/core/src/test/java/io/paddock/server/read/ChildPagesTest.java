package io.paddock.server.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.ServerReply.ChildrenPageReply;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeLoader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildPagesTest {

    private static final Path PARENT = Path.of("/p");
    private static final int FRAME_BYTES = 1 << 20;

    private record Child(long czxid, String name) {}

    private final Tree tree = Tree.empty(1);
    private final ChildListCache cache = new ChildListCache(tree, 128 << 10);
    private final ChildPages pages = new ChildPages(tree, cache, FRAME_BYTES);

    @Test
    void anyCursorGivesThePageOfASortedList() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        List<Child> model = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            model.add(randomChild(random, i));
        }
        load(model);
        long zxid = 1_000;
        for (int step = 0; step < 3_000; step++) {
            int choice = random.nextInt(10);
            if (choice == 0) {
                delete(model.remove(random.nextInt(model.size())).name, ++zxid);
            } else if (choice == 1) { // As the replay over a fuzzy snapshot does, also before other children.
                Child child = new Child(++zxid + (random.nextBoolean() ? 0 : 1_000_000), "new" + step);
                tree.create(PARENT.child(child.name), null, null, 0, -1, child.czxid, 0);
                tree.touchParentOfMissing(PARENT.child("none"), zxid + 2_000_000);
                model.add(child);
            }
            model.sort(Comparator.comparingLong(Child::czxid).thenComparing(Child::name));
            long czxid = model.get(random.nextInt(model.size())).czxid + random.nextInt(3) - 1;
            int offset = random.nextBoolean() ? 0 : random.nextInt(120);
            int max = 1 + random.nextInt(150);
            long inGroup = model.stream().filter(child -> child.czxid == czxid).count();
            int from = countBelow(model, czxid) + (int) Math.min(offset, inGroup);
            int to = Math.min(model.size(), from + max);
            long nextCzxid = to == model.size() ? -1 : model.get(to).czxid;

            assertThat(page(max, czxid, offset))
                    .as("repeat with -Dseed=%d", seed)
                    .isEqualTo(new ChildrenPageReply(
                            model.subList(from, to).stream().map(Child::name).toList(),
                            tree.stat(tree.find(PARENT)),
                            nextCzxid,
                            to == model.size() ? -1 : to - countBelow(model, nextCzxid)));
        }
    }

    private static Child randomChild(Random random, int i) {
        long czxid = random.nextBoolean() ? 100 * (1 + random.nextInt(3)) : 2 + random.nextInt(400);
        return new Child(czxid, "a\u00e9\u4e2dZ".charAt(random.nextInt(4)) + Integer.toString(i));
    }

    private static int countBelow(List<Child> model, long czxid) {
        return (int) model.stream().filter(child -> child.czxid < czxid).count();
    }

    /** With deletes, the children on both sides of each cursor vanish, so no hint survives. */
    @ParameterizedTest
    @CsvSource({"1, false, 4", "1, true, 6", "20000, false, 20", "20000, true, 50"})
    @Tag("long")
    void severalListersTakeStepsInProportionToTheChildren(int perCzxid, boolean deletes, int stepsPerChild) {
        int count = 200_000;
        List<Child> children = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int shuffled = (int) (i * 7919L % count);
            children.add(new Child(2 + shuffled / perCzxid, "n" + shuffled));
        }
        load(children);
        ChildrenPageReply[] listers = {page(1_000, 0, 0), page(900, 0, 0), page(800, 0, 0)};
        long listed = 0;
        long zxid = count + 2L;
        while (!listers[0].isLast()) {
            for (int i = 0; i < listers.length; i++) {
                if (!listers[i].isLast()) {
                    List<String> names = listers[i].children();
                    if (deletes) {
                        delete(names.get(names.size() - 1), ++zxid);
                        delete("n" + (listers[i].nextCzxid() - 2), ++zxid);
                    }
                    listers[i] = page(1_000, listers[i].nextCzxid(), listers[i].nextOffset());
                    listed += listers[i].children().size();
                }
            }
        }
        assertThat(listed).isGreaterThan(count * 29L / 10);
        assertThat(pages.takeSteps()).isLessThan(listed * stepsPerChild);
        assertThat(cache.bytes()).isLessThanOrEqualTo(128 << 10);
    }

    @Test
    void aPageFitsTheFrameLimitInUtf8ButHasAtLeastOneName() {
        String wide = "\u4e2d".repeat(100_000);
        load(List.of(
                new Child(2, wide + 1),
                new Child(3, wide + 2),
                new Child(3, wide + 3),
                new Child(3, wide + 4),
                new Child(4, "x".repeat(FRAME_BYTES))));
        ChildrenPageReply first = page(Integer.MAX_VALUE, 0, 0);
        assertThat(first.children()).hasSize(3);
        assertThat(page(9, first.nextCzxid(), first.nextOffset()).children()).containsExactly(wide + 4);
        assertThat(page(9, 3, Integer.MAX_VALUE).children()).hasSize(1);
        assertThat(page(9, Long.MAX_VALUE, 0).isLast()).isTrue();
    }

    private void delete(String name, long zxid) {
        int node = tree.find(PARENT.child(name));
        if (node != Tree.NONE) {
            tree.delete(node, zxid + 2_000_000);
        }
    }

    private ChildrenPageReply page(int max, long czxid, int offset) {
        WireOutput out = new WireOutput();
        pages.write(tree.find(PARENT), new GetChildrenPage(PARENT, max, czxid, offset, false), out);
        return ChildrenPageReply.read(new WireInput(out.toByteArray()));
    }

    /** Loads the children in this order, as from a snapshot of ZooKeeper. */
    private void load(List<Child> children) {
        TreeLoader loader = new TreeLoader(tree, 0);
        load(loader, Path.ROOT, 0);
        load(loader, PARENT, 1);
        children.forEach(child -> load(loader, PARENT.child(child.name), child.czxid));
        loader.end();
    }

    private static void load(TreeLoader loader, Path path, long czxid) {
        WireOutput out = new WireOutput().raw(path.utf8());
        new StatPersisted(czxid, czxid, 0, 0, 0, 0, 0, 0, czxid).write(out);
        loader.node(out.array(), 0, path.length(), 0, -1, Acl.OPEN, path.length());
    }
}
