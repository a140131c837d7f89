package io.paddock.server.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.LogLines;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogFileReader;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DivergedHistoryTest {

    private final SimDisk disk = Records.disk();

    @BeforeEach
    void writeTwoLogsAndASnapshot() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3);
        Records.write(disk, Records.small(), 4, 5);
        Tree tree = new Tree(1);
        tree.lastZxid(4);
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(disk, Records.LOGS, SnapshotOptions.DEFAULTS).write(capture);
        }
    }

    @Test
    void theLaterTransactionsAndALaterSnapshotSurviveAPowerFailure() throws Exception {
        save(2);
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);

        List<Long> zxids = new ArrayList<>();
        LogFile copy = new LogFile(Records.LOGS.resolve("paddock.diverged-1-log"), 3);
        try (LogFileReader reader = new LogFileReader(disk, copy, Long.MAX_VALUE)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        assertThat(zxids).containsExactly(3L, 4L, 5L);
        assertThat(disk.size(Records.LOGS.resolve("paddock.diverged-1-snapshot.4")))
                .isEqualTo(disk.size(Records.LOGS.resolve("snapshot.4")));
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void onlyTheNewestCopiesStay() throws IOException {
        for (int i = 0; i < 102; i++) {
            save(4);
        }
        assertThat(disk.list(Records.LOGS))
                .filteredOn(name -> name.contains("diverged"))
                .hasSize(DivergedHistory.COPIES_MAX)
                .contains("paddock.diverged-3-log", "paddock.diverged-102-log");
    }

    @Test
    void aFullDiskIsNoErrorAndLeavesNoCopyThatLooksComplete() throws IOException {
        disk.capacity(disk.usedBytes());
        save(4);
        assertThat(disk.list(Records.LOGS)).doesNotContain("paddock.diverged-1-log");
    }

    @Test
    void aFailedCopyOfTheSnapshotReturnsItsSpace() throws IOException {
        long usedBytes = disk.usedBytes();
        disk.capacity(usedBytes + 100);

        save(2);

        assertThat(disk.usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void aFailedCopyOfALongLogReturnsItsSpace() throws IOException {
        Records.write(disk, Records.small(), LongStream.range(6, 4_000).toArray());
        long usedBytes = disk.usedBytes();
        disk.capacity(usedBytes + 100);

        save(4);

        assertThat(disk.usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void aNearlyFullDiskGetsTheFirstTransactionsAndAWarning() throws IOException {
        int recordBytes = Records.frame(Records.of(1, 40)).remaining();
        disk.fileSystem(disk.usedBytes() + 8L * 2 * recordBytes);

        try (LogLines log = new LogLines(DivergedHistory.class)) {
            save(0);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("incomplete, because the disk has too little space");
        }
        assertThat(disk.size(Records.LOGS.resolve("paddock.diverged-1-log")))
                .isEqualTo(LogFormat.HEADER_BYTES + 2L * recordBytes);
    }

    private void save(long afterZxid) {
        new DivergedHistory(disk, new DataDirs(Records.LOGS, Records.LOGS), afterZxid, () -> {}).save(0);
    }
}
