package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.snapshot.SnapshotSchedule.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default schedule, with the sizes of production. */
class SnapshotCostTest {

    private static final long MB = 1 << 20;
    private static final long LARGE_TREE = 1_400 * MB;
    private static final int SNAP_COUNT = 100_000;
    private static final int BATCH = 1_000;
    private static final int RECORD_BYTES = 130;

    private static final class Server {

        final SnapshotSchedule schedule;
        /** The length of the log at each snapshot. */
        final List<Long> snapshots = new ArrayList<>();

        long nowMs;
        long appendedBytes;
        long fileRecords;
        long longestFile;

        Server(Options options, long treeBytes, long seed) {
            schedule = new SnapshotSchedule(options, new Random(seed), () -> snapshots.add(appendedBytes));
            schedule.onTreeSize(treeBytes);
        }

        Server(long treeBytes) {
            this(options(false, false, false), treeBytes, 1);
        }

        Server serve() {
            schedule.onAgreed();
            return idle(0);
        }

        Server idle(long ms) {
            nowMs += ms;
            schedule.step(nowMs, appendedBytes);
            return this;
        }

        Server settle() {
            return serve().idle(Options.SETTLE_MS);
        }

        /** Takes no time. */
        Server write(long bytes) {
            for (long end = appendedBytes + bytes; appendedBytes < end; ) {
                appendedBytes += BATCH * RECORD_BYTES;
                fileRecords += BATCH;
                longestFile = Math.max(longestFile, fileRecords);
                idle(0);
                if (schedule.isDue(fileRecords, fileRecords * RECORD_BYTES)) {
                    fileRecords = 0;
                    schedule.onRolled();
                }
            }
            return this;
        }

        Server recover(long bytes) {
            schedule.onRecovered(bytes / RECORD_BYTES, bytes, false);
            return this;
        }
    }

    private static Options options(boolean countIsSet, boolean sizeIsSet, boolean standalone) {
        return new Options(
                SNAP_COUNT,
                sizeIsSet ? 4 * MB : 4_096 * MB,
                countIsSet,
                sizeIsSet,
                standalone,
                Options.LARGE_BYTES,
                Options.SETTLE_MS);
    }

    @ParameterizedTest
    @ValueSource(longs = {40, 1_400, 14_000, 100_000})
    void snapshotsWriteAtMostNineTimesTheLogAndReplayStaysNearAFifthOfOne(long treeMb) {
        long treeBytes = treeMb * MB;
        Server server = new Server(treeBytes).settle().write(4 * treeBytes);

        assertThat(server.snapshots).isNotEmpty();
        long last = 0;
        for (long at : server.snapshots) {
            assertThat(at - last).isBetween(treeBytes / 9, treeBytes / 5 + (SNAP_COUNT + BATCH) * RECORD_BYTES);
            last = at;
        }
        assertThat(server.longestFile).isLessThanOrEqualTo(SNAP_COUNT + BATCH);
    }

    @Test
    void aSmallTreeHasTheSnapshotsOfAConfiguredSnapCount() {
        assertThat(new Server(10 * MB).serve().write(200 * MB).snapshots)
                .hasSizeGreaterThan(15)
                .isEqualTo(new Server(options(true, false, false), 10 * MB, 1)
                        .serve()
                        .write(200 * MB)
                        .snapshots);
    }

    @Test
    void aConfiguredLimitCausesSnapshotsWhateverTheyCost() {
        assertThat(new Server(options(true, false, false), LARGE_TREE, 1)
                        .serve()
                        .write(130 * MB)
                        .snapshots)
                .hasSizeBetween(10, 21);
        assertThat(new Server(options(false, true, false), LARGE_TREE, 1)
                        .serve()
                        .write(40 * MB)
                        .snapshots)
                .hasSizeBetween(9, 20);
    }

    @Test
    void serversSpreadTheirSnapshotsOverTheWholeRange() {
        Set<Long> sixteenths = new TreeSet<>();
        Random seeds = new Random(1);
        for (int i = 0; i < 30; i++) {
            Server server = new Server(options(false, false, false), 10 * LARGE_TREE, seeds.nextLong());
            sixteenths.add(16 * server.settle().write(3 * LARGE_TREE).snapshots.get(0) / (10 * LARGE_TREE));
        }
        assertThat(sixteenths).contains(2L, 3L);
    }

    @Test
    void aNewLeaderTakesNoLargeSnapshot() {
        Server server = new Server(LARGE_TREE).settle().write(100 * MB);
        server.schedule.onAgreementLost();
        server.schedule.onLeading();

        assertThat(server.settle().snapshots).isEmpty();
    }

    @Test
    void aLargeSnapshotThatADiffMakesDueWaitsUntilTheServerHasSettled() {
        Server server = new Server(LARGE_TREE).write(LARGE_TREE / 3);

        assertThat(server.serve().idle(Options.SETTLE_MS / 2 - 1).write(50 * MB).snapshots)
                .isEmpty();
        assertThat(server.idle(Options.SETTLE_MS).snapshots).hasSize(1);
    }

    @Test
    void aServerThatNeverSettlesTakesASnapshotWhenTheLogIsAsLongAsOne() {
        Server server = new Server(LARGE_TREE).serve();

        assertThat(server.write(LARGE_TREE - MB).snapshots).isEmpty();
        assertThat(server.write(20 * MB).snapshots).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartGivesACompleteSnapshotOfALargeTreeOnceTheLeaderHasSettled(boolean standalone) {
        Server server = new Server(options(false, false, standalone), LARGE_TREE, 1).recover(MB);
        if (!standalone) {
            server.schedule.onLeading();
        }

        assertThat(server.serve().snapshots).isEmpty();
        assertThat(server.settle().snapshots).hasSize(1);
    }

    @Test
    void theLogThatAStartHasReplayedCountsTowardTheNextSnapshot() {
        Server little = new Server(options(false, false, false), LARGE_TREE, 1).recover(LARGE_TREE / 10);
        assertThat(little.settle().snapshots).isEmpty();
        assertThat(little.write(LARGE_TREE / 9).snapshots).hasSize(1);

        Server much = new Server(options(false, false, false), LARGE_TREE, 1).recover(LARGE_TREE / 3);
        assertThat(much.serve().snapshots).isEmpty();
        assertThat(much.settle().snapshots).hasSize(1);
    }

    @Test
    void aSnapshotFromTheLeaderCancelsAPendingSnapshot() {
        Server server = new Server(LARGE_TREE).recover(LARGE_TREE / 3);
        server.schedule.onReplaced();

        assertThat(server.settle().write(LARGE_TREE / 10).snapshots).isEmpty();
    }

    @Test
    void aLargeSnapshotGivesWayToWritesUntilHalfOfTheNextShare() {
        Server server = new Server(LARGE_TREE).settle();
        while (server.snapshots.isEmpty()) {
            server.write(MB);
        }
        for (long written = 0; written < LARGE_TREE / 20; written += MB) {
            assertThat(server.write(MB).schedule.hasTime()).isTrue();
        }
    }
}
