package io.paddock.simulation;

import static io.paddock.simulation.BulkWriter.Mode.DELETE;
import static io.paddock.simulation.BulkWriter.Mode.IDLE;
import static io.paddock.simulation.BulkWriter.Mode.LEAK;
import static io.paddock.simulation.BulkWriter.Mode.OVERWRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A client overwrites znodes faster than the followers purge. The leader must keep a quorum, because only a leader can commit the deletes that let
 * a follower with a full disk rejoin. {@code -DfollowerSpace.seeds=N} runs more seeds.
 */
@Tag("long")
class FollowerSpaceScenarioTest {

    private static final long KB = 1 << 10;
    private static final long DISK_BYTES = 3_072 * KB;
    private static final int RETAIN = 3;
    private static final int VALUE_BYTES = 8_000;
    private static final long OVERWRITE_MS = 10_000;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("followerSpace.seeds", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void writesDoNotOverrunTheDiskOfTheOnlyFollower(long seed) {
        overwriteAndDelete(new Luck(seed), /* oneIsDown= */ true);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void writesDoNotOverrunTheDisksOfBothFollowers(long seed) {
        overwriteAndDelete(new Luck(seed), /* oneIsDown= */ false);
    }

    private static void overwriteAndDelete(Luck luck, boolean oneIsDown) {
        Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
        for (long sid = 1; sid <= 3; sid++) {
            boolean large = sid == 3 && luck.chance(0.5);
            SmallDisk disk = new SmallDisk(stage.peer(sid), (large ? 20 : 1) * DISK_BYTES, RETAIN);
            disk.snapshotEvery(Integer.MAX_VALUE);
            disk.slowDownSnapshotThread(luck.chance(0.3) ? 3 : luck.between(20, 400));
        }
        ClientStage clients = new ClientStage(stage);
        if (oneIsDown) {
            stage.peer(2).kill("so that the quorum needs server 1");
        }
        BulkWriter leak = new BulkWriter(clients.world(), luck.fork(), VALUE_BYTES, 2, 10);
        long treeBytes = luck.between(DISK_BYTES / 10, DISK_BYTES * 3 / 8);
        leak.switchTo(LEAK);
        stage.await("the tree has grown", () -> leak.acceptedBytes() >= treeBytes || leak.refusals() > 0);
        leak.switchTo(IDLE);

        BulkWriter burst = new BulkWriter(clients.world(), luck.fork(), VALUE_BYTES, (int) luck.between(8, 120), 10);
        burst.switchTo(OVERWRITE);
        long endMs = stage.nowMs() + OVERWRITE_MS;
        while (stage.nowMs() < endMs && burst.acceptedBytes() < 3 * DISK_BYTES && burst.refusals() < 2_000) {
            stage.pass(10);
            if (oneIsDown) {
                assertThat(stage.peer(1).serves())
                        .as("the only follower serves")
                        .isTrue();
            }
        }
        burst.switchTo(IDLE);
        assertThat(burst.acceptedBytes() + burst.refusals()).isPositive();

        leak.switchTo(DELETE);
        stage.await("all leaked znodes are deleted", leak::hasDeletedAll);
        if (oneIsDown) {
            stage.peer(2).boot();
        }
        stage.leaderOf(1, 2, 3);
    }
}
