package io.paddock.server.storage.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.space.DiskLevel;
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
        disk.fileSystem(1_024 * KB);
        DiskSpace space = new DiskSpace(disk, new DataDirs(Records.LOGS, Records.LOGS), 0, false);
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

    /** Never finishes a task. */
    private static final class BusySnapshotThread implements DiskEffects {
        @Override
        public void publish(DiskLevel level, long uncommittedBytes) {}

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
