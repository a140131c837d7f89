package io.paddock.server.storage.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.LogLines;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecentTxns;
import java.util.List;
import org.junit.jupiter.api.Test;

class LearnerSpaceTest {

    private static final int KB = 1 << 10;

    /** A received snapshot can take most of the disk between two measurements. */
    @Test
    void aLearnerSeesTheLostSpaceWhileItsLogWaitsForAPurge() {
        SimDisk disk = Records.disk();
        DiskSpace space = spaceOf(disk);
        space.onTreeSize(new TreeSize(300 * KB, KB));
        DiskPolicy policy = new DiskPolicy(space, 3, 2_000, () -> true, new BusySnapshotThread());
        LearnerSpace learner = new LearnerSpace(space, policy, event -> {});
        History history = new History(1, 1, 0, new RecentTxns(1, 0, List.of()));
        policy.start(0);
        assertThat(learner.tryAccept(400 * KB, history, false)).isTrue();

        disk.foreignFile(700 * KB);
        policy.step(1, 0, true);
        learner.onConnected();

        assertThat(policy.holdsLog()).isTrue();
        assertThat(learner.tryAccept(400 * KB, history, false)).isFalse();
    }

    @Test
    void aFormerLeaderLogsBothOfItsShortages() {
        DiskSpace space = spaceOf(Records.disk());
        DiskPolicy policy = new DiskPolicy(space, 3, 2_000, () -> true, new BusySnapshotThread());
        policy.start(0);
        try (LogLines log = new LogLines(DiskPolicy.class)) {
            assertThat(space.budget().fits(1_024 * KB)).isFalse();
            policy.step(1, 0, true);
            policy.onEvent(new DiskEvent.Refused(space.log(), "transactions"), 2);

            assertThat(String.join("\n", log.lines()))
                    .contains("No disk space for the next transaction", "No disk space for the leader's transactions");
        }
    }

    @Test
    void aShortageThatHasEndedIsNotLogged() {
        SimDisk disk = Records.disk();
        DiskSpace space = spaceOf(disk);
        disk.foreignFile(500 * KB);
        DiskPolicy policy = new DiskPolicy(space, 3, 2_000, () -> true, new BusySnapshotThread());
        policy.start(0);
        try (LogLines log = new LogLines(DiskPolicy.class)) {
            assertThat(space.budget().fits(600 * KB)).isFalse();
            disk.foreignFile(0);
            policy.step(1, 0, true);

            assertThat(log.lines()).isEmpty();
        }
    }

    @Test
    void theWindowLeavesTheSpaceOfASnapshot() {
        SimDisk disk = Records.disk();
        disk.fileSystem(24_000 * KB);
        DiskSpace space = new DiskSpace(disk, new DataDirs(Records.LOGS, Records.LOGS), 0, false);
        space.onTreeSize(new TreeSize(19_000 * KB, KB));
        BusySnapshotThread effects = new BusySnapshotThread();
        new DiskPolicy(space, 3, 2_000, () -> true, effects).start(0);

        assertThat(effects.windowBytes).isBetween(1L, 5_000L * KB / 8);
    }

    private static DiskSpace spaceOf(SimDisk disk) {
        disk.fileSystem(1_024 * KB);
        return new DiskSpace(disk, new DataDirs(Records.LOGS, Records.LOGS), 0, false);
    }

    /** Never finishes a task. */
    private static final class BusySnapshotThread implements DiskEffects {
        private long windowBytes;

        @Override
        public void publish(DiskLevel level, long uncommittedBytes) {
            windowBytes = uncommittedBytes;
        }

        @Override
        public void purge(int keep) {}

        @Override
        public void endLogFile() {}

        @Override
        public void takeSnapshot() {}

        @Override
        public void growReserveFiles() {}
    }
}
