package io.paddock.server.storage.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FullDiskStartTest {

    private static final DataDirs DIRECTORIES = new DataDirs(Records.LOGS, Records.LOGS);

    private final SimDisk disk = Records.disk();
    private final Tree tree = new Tree(1);
    private final SnapshotWriter writer = new SnapshotWriter(disk, Records.LOGS, SnapshotOptions.DEFAULTS);
    private final Retention retention = new Retention(disk, Records.LOGS, Records.LOGS);

    @BeforeEach
    void fillTheDiskWithTwoSnapshots() throws IOException {
        tree.create(io.paddock.common.Path.of("/a"), new byte[100_000], null, 0, -1, 1, 1);
        for (long zxid = 1; zxid <= 2; zxid++) {
            tree.lastZxid(zxid);
            try (TreeCapture capture = tree.capture()) {
                writer.write(capture);
            }
        }
        disk.fileSystem(disk.usedBytes());
    }

    @Test
    void withoutAutopurgeTheStartNamesACommandThatHelps() throws IOException {
        assertThatThrownBy(() -> newStart().onRecovered(tree, writer, retention, false, false))
                .isInstanceOf(StorageFailure.class)
                .hasMessageEndingWith("bin/zkCleanup.sh --keep-one");
        assertThat(disk.list(Records.LOGS)).hasSize(2);

        retention.remove(retention.removableButOne());
        assertThat(newStart().adviceIfFull()).isEmpty();
    }

    @Test
    void theOnlyIntactSnapshotIsNeitherPurgedNorOfferedForAPurge() throws IOException {
        disk.flip(Records.LOGS.resolve("snapshot.2"), 5_000, 1);

        assertThatThrownBy(() -> newStart().onRecovered(tree, writer, retention, true, false))
                .hasMessageContaining("zkCleanup.sh cannot help. Do not delete them.");
        assertThat(newStart().adviceIfFull()).contains("zkCleanup.sh cannot help");
        assertThat(disk.list(Records.LOGS)).hasSize(2);
    }

    private FullDiskStart newStart() {
        return new FullDiskStart(disk, DIRECTORIES, new DiskSpace(disk, DIRECTORIES, 0, false));
    }
}
