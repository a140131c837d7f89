package io.paddock.server.replica.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.txn.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentChangesTest {

    private static final int MANY = 40_000;

    private final RecentChanges recent = new RecentChanges(7);

    /** Two of each transaction. */
    private void add(long zxid) {
        Change change = new Change(WatchEventType.NODE_DATA_CHANGED, Path.of("/a" + zxid), List.of(), null, null, zxid);
        recent.add(List.of(change, change));
    }

    private List<Long> behind(long zxid) {
        List<Long> zxids = new ArrayList<>();
        recent.forEachWatched(List.of(), List.of(Path.ROOT), zxid, change -> zxids.add(change.zxid()));
        return zxids;
    }

    @Test
    void changesAfterAZxidAreReturnedInOrder() {
        for (long zxid = 8; zxid < 200; zxid++) {
            add(zxid);
        }
        assertThat(behind(197)).containsExactly(198L, 198L, 199L, 199L);
        assertThat(behind(199)).isEmpty();
        assertThat(behind(7)).hasSize(2 * 192);
        assertThat(recent.reachBackTo(7)).isTrue();
        assertThat(recent.reachBackTo(6)).isFalse();
    }

    @Test
    void theOldestTransactionsAreEvictedWhole() {
        for (long zxid = 8; zxid < MANY; zxid++) {
            add(zxid);
        }
        long oldest = MANY;
        while (recent.reachBackTo(oldest - 1)) {
            oldest--;
        }
        assertThat(oldest).isBetween(MANY / 2L, MANY - 10_000L);
        assertThat(behind(oldest)).hasSize((int) (2 * (MANY - 1 - oldest)));
        recent.restart(3);
        assertThat(behind(0)).isEmpty();
        assertThat(recent.reachBackTo(3)).isTrue();
    }

    @Test
    void aChangeKeepsItsParentAndBothAcls() {
        List<Change> changes = List.of(
                new Change(WatchEventType.NODE_CREATED, Path.of("/a/b"), Acl.OPEN, Path.of("/a"), Acl.READ_ONLY, 8),
                new Change(WatchEventType.NODE_DATA_CHANGED, Path.of("/a"), Acl.READ_ONLY, null, null, 9),
                new Change(WatchEventType.NODE_DELETED, Path.of("/c"), List.of(), Path.ROOT, Acl.OPEN, 10));
        recent.add(changes);

        List<Change> told = new ArrayList<>();
        recent.forEachWatched(List.of(), List.of(Path.ROOT), 7, told::add);
        assertThat(told).isEqualTo(changes);
    }

    @Test
    void changesWithLongPathsAreEvictedSooner() {
        Path path = Path.of("/" + "a".repeat(1_000_000));
        for (long zxid = 8; zxid <= 20; zxid++) {
            recent.add(List.of(new Change(WatchEventType.NODE_DATA_CHANGED, path, Acl.OPEN, null, null, zxid)));
        }

        assertThat(behind(0)).containsExactly(16L, 17L, 18L, 19L, 20L);
        assertThat(recent.reachBackTo(15)).isTrue();
        assertThat(recent.reachBackTo(14)).isFalse();
    }

    @Test
    void changesWithLongAclsAreEvictedSoonerUnlessTheAclsAreShared() {
        List<List<Acl>> shared = List.of(longList(), longList());
        for (long zxid = 8; zxid < 1_000; zxid++) {
            addChange(zxid, shared.get((int) zxid % 2));
        }
        assertThat(recent.reachBackTo(7)).isTrue();
        for (long zxid = 1_000; zxid < 2_000; zxid++) {
            addChange(zxid, longList());
        }
        assertThat(behind(0)).hasSizeBetween(300, 500).endsWith(1_999L);
    }

    /** Of 10 KB. */
    private static List<Acl> longList() {
        return List.of(new Acl(Acl.ALL, new AuthId("sasl", "a".repeat(10_000))));
    }

    private void addChange(long zxid, List<Acl> acl) {
        recent.add(List.of(new Change(WatchEventType.NODE_DATA_CHANGED, Path.of("/a"), acl, null, null, zxid)));
    }

    @Test
    void aChangeThatTheClientHasSeenDoesNotCountAsMissed() {
        add(8);
        add(9);
        List<Path> watched = List.of(Path.of("/a8"));
        assertThat(recent.areWatchedLongerThan(0, watched, List.of(), 7)).isTrue();
        assertThat(recent.areWatchedLongerThan(0, watched, List.of(), 8)).isFalse();
    }

    @Test
    void aSearchDoesNotVisitChangesOfUnwatchedPaths() {
        for (long zxid = 8; zxid < 15_000; zxid++) {
            add(zxid);
        }
        List<Long> zxids = new ArrayList<>();
        int lookedAt = recent.forEachWatched(
                List.of(Path.ROOT, Path.of("/a20")), List.of(Path.of("/a10")), 7, change -> zxids.add(change.zxid()));
        assertThat(zxids).containsExactly(10L, 10L, 20L, 20L);
        assertThat(lookedAt).isEqualTo(4);
    }

    /** So many changes that pages which were searched are used again. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aSearchReturnsEveryMatchingChangeOnceAndInOrder(long seed) {
        Random random = new Random(seed);
        List<Change> all = new ArrayList<>();
        for (long zxid = 8; zxid < 2 * MANY; zxid++) {
            Change next = anyChange(random, zxid);
            all.add(next);
            recent.add(List.of(next));
            if (random.nextInt(400) == 0) {
                int missed = 1 + random.nextInt(Math.min(all.size(), 1_000));
                List<Path> persistent = somePaths(random);
                List<Path> recursive = somePaths(random);
                Predicate<Change> fires = change -> persistent.contains(change.path())
                        || persistent.contains(change.parent())
                        || recursive.stream().anyMatch(top -> top.isPrefixOf(change.path()));
                List<Change> shown = new ArrayList<>();
                recent.forEachWatched(persistent, recursive, zxid - missed, shown::add);
                assertThat(shown.stream().filter(fires).toList())
                        .isEqualTo(all.subList(all.size() - missed, all.size()).stream()
                                .filter(fires)
                                .toList());
            }
        }
    }

    private static Change anyChange(Random random, long zxid) {
        Path path = anyPath(random);
        return path.isRoot() || random.nextBoolean()
                ? new Change(WatchEventType.NODE_DATA_CHANGED, path, Acl.OPEN, null, null, zxid)
                : new Change(WatchEventType.NODE_CREATED, path, Acl.OPEN, path.parent(), Acl.OPEN, zxid);
    }

    private static List<Path> somePaths(Random random) {
        return Stream.generate(() -> anyPath(random)).limit(random.nextInt(4)).toList();
    }

    private static Path anyPath(Random random) {
        Path path = Path.ROOT;
        for (int depth = random.nextInt(6); depth > 0; depth--) {
            path = path.child(List.of("a", "ab", "é").get(random.nextInt(3)));
        }
        return path;
    }
}
