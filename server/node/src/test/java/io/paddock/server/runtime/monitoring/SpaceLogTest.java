package io.paddock.server.runtime.monitoring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.storage.LogLines;
import io.paddock.server.tree.Subtree;
import io.paddock.server.txn.SpaceRefusal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SpaceLogTest {

    private static final long MB = 1 << 20;
    private static final Capacity OWN = new Capacity(100 * MB, DiskLevel.NORMAL);

    private final LogLines log = new LogLines(SpaceLog.class);
    private SpaceUsage usage = new SpaceUsage(100 * MB, OWN, OWN);
    private CompletableFuture<List<Subtree>> subtrees = CompletableFuture.completedFuture(List.of(
            new Subtree(Path.of("/app/queue"), 70 * MB, 5000, false), new Subtree(Path.of("/app"), 9 * MB, 1, true)));
    private final SpaceLog space = new SpaceLog(() -> usage, () -> subtrees, ErrorCode.QUOTA_EXCEEDED, 0);

    @AfterEach
    void closeLog() {
        log.close();
    }

    private void tick(long seconds, long treeMb, Capacity enforced) {
        usage = new SpaceUsage(treeMb * MB, OWN, enforced);
        space.onTick(true, SECONDS.toNanos(seconds));
    }

    private void refuse(long seconds, SpaceRefusal.Limit kind, String path, long limit) {
        space.onRefused(new SpaceRefusal(kind, 0xab, Path.of(path), limit), SECONDS.toNanos(seconds));
    }

    @Test
    void aTreeThatHoversAroundEightyPercentIsReportedOnceAnHour() {
        tick(1, 79, OWN);
        assertThat(log.lines()).isEmpty();
        for (int second = 2; second < 3600; second++) {
            tick(second, second % 2 == 0 ? 80 : 70, OWN);
        }
        assertThat(log.lines())
                .containsExactly("WARN The tree is running out of space: it uses 80.0 MB of 100 MB (80%). At the limit,"
                        + " writes that grow the tree fail with QuotaExceeded. Delete znodes, or raise the heap or"
                        + " maxTreeBytes. Largest subtrees: \"/app/queue\" (70.0 MB in 5000 znodes), the rest of"
                        + " \"/app\" (9.0 MB in 1 znode).");
        tick(3602, 85, OWN);
        assertThat(log.lines()).hasSize(2);
    }

    @Test
    void theWarningClearsBelowSeventyPercentAndCanThenRecur() {
        tick(1, 90, OWN);
        tick(2, 69, OWN);
        tick(3, 10, OWN);
        tick(4, 90, OWN);
        assertThat(log.lines()).hasSize(3).element(1).asString().startsWith("INFO The tree has enough space again");
    }

    @Test
    void aLeaderChangeNeitherClearsNorRepeatsTheWarning() {
        Capacity smaller = new Capacity(50 * MB, DiskLevel.NORMAL);
        tick(10, 45, smaller);
        space.onTick(false, SECONDS.toNanos(11));
        tick(12, 45, null);
        tick(13, 45, smaller);
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("45.0 MB of 50.0 MB", "Another voter has a smaller heap", "this server allows 100 MB");
    }

    @Test
    void aLeaderChangeBetweenTwoTicksIsNotTakenForALeaderWithoutALimit() {
        tick(10, 90, OWN);
        tick(11, 90, null);
        tick(12, 90, OWN);
        assertThat(log.lines()).hasSize(1);
    }

    @Test
    void aNewLeaderWithoutALimitIsReported() {
        tick(10, 90, OWN);
        space.onTick(false, SECONDS.toNanos(11));
        tick(20, 90, null);
        tick(21, 90, null);
        assertThat(log.lines()).hasSize(2).last().asString().contains("runs ZooKeeper", "nothing will be refused");
    }

    @Test
    void anObserverWithASmallHeapSaysThatItsLimitIsNotEnforced() {
        tick(1, 90, new Capacity(500 * MB, DiskLevel.NORMAL));
        assertThat(log.lines()).singleElement().asString().contains("90.0 MB of 100 MB", "an observer's limit");
    }

    @Test
    void refusalsAreLoggedOnceAMinuteForEachKind() {
        for (int second = 0; second <= 60; second++) {
            refuse(second, SpaceRefusal.Limit.TREE, "/app/queue/x", 100 * MB);
        }
        refuse(60, SpaceRefusal.Limit.CHILDREN_PER_ZNODE, "/a/b", 7);
        assertThat(log.lines()).hasSize(3);
        assertThat(log.lines().get(0))
                .contains("session 0xab to \"/app/queue/x\"", "100 MB of 100 MB", "maxTreeBytes", "Largest subtrees");
        assertThat(log.lines().get(1)).contains("Refused 59 more");
        assertThat(log.lines().get(2)).contains("7 children", "maxChildrenPerZnode");
    }

    @Test
    void aPathCannotForgeOrFloodTheLog() {
        refuse(0, SpaceRefusal.Limit.TREE, "/a\"{}%s\n\u2028\\" + "x".repeat(100_000), 100 * MB);
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("\"/a\\\"{}%s\\u000a\\u2028\\\\xxx", "xxx\"... with")
                .hasSizeLessThan(1000);
    }

    @Test
    void theWarningIsLoggedEvenIfTheSubtreesCannotBeFound() {
        subtrees = CompletableFuture.failedFuture(new IllegalStateException());
        tick(1, 90, OWN);
        assertThat(log.lines()).singleElement().asString().endsWith("maxTreeBytes.");
    }

    @Test
    void onlyAStartAboveTheLimitIsReported() {
        space.onLoaded(new SpaceUsage(100 * MB, OWN, null), 256 * MB);
        space.onLoaded(new SpaceUsage(150 * MB, Capacity.UNLIMITED, null), 256 * MB);
        space.onLoaded(new SpaceUsage(150 * MB, OWN, null), 256 * MB);
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("150 MB of 100 MB (150%)", "heap of 256 MB", "deletes", "maxTreeBytes");
    }
}
