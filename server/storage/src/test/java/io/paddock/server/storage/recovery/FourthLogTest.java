package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.log.TxnLogOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** No cause begins a fourth log while a start needs 3 logs, because a purge script may keep only 3 (storage, section 8). */
class FourthLogTest {

    private static final DataDirs DIRS = new DataDirs(Records.LOGS, Records.LOGS);

    private final SimDisk disk = Records.disk();

    private RunningServer start() throws IOException {
        return RunningServer.standalone(disk, DIRS, "");
    }

    private static List<Long> logs(Disk disk) throws IOException {
        return LogFile.list(disk, Records.LOGS).stream().map(LogFile::zxid).toList();
    }

    @Test
    void aCrashLoopAppendsToTheThirdLog() throws Exception {
        for (long zxid = 1; zxid <= 6; zxid++) {
            start().write(zxid);
            disk.crash(Loss.NOTHING_SURVIVES);
        }
        assertThat(logs(disk)).containsExactly(1L, 2L, 3L);
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void aTruncationAppendsToTheThirdLog() throws Exception {
        start().write(1).stop();
        start().write(2).stop();
        start().write(3, 4, 5).truncate(3).write(Zxid.of(1, 1)).stop();

        assertThat(logs(disk)).containsExactly(1L, 2L, 3L);
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L, 3L, Zxid.of(1, 1));
    }

    @Test
    void theThirdLogOutgrowsTheSizeLimitUntilASnapshotIsComplete() throws IOException {
        start().stop();
        RunningServer server = RunningServer.voter(disk, DIRS, new TxnLogOptions(0, true, 1000, 1));
        server.write(1, 2, 3, 4, 5);
        assertThat(logs(disk)).containsExactly(1L, 2L, 3L);

        server.snapshot(2).write(6);
        assertThat(logs(disk)).containsExactly(1L, 2L, 3L, 6L);
    }

    @Test
    void aCompactionBeginsItsLogAfterTheSnapshot() throws IOException {
        start().write(1).stop();
        start().write(2).stop();
        RunningServer server = start().write(3);
        server.log.endFile();
        server.write(4).snapshot(3).write(5);
        assertThat(logs(disk)).containsExactly(1L, 2L, 3L, 5L);
    }

    @Test
    void aVanishedThirdLogIsFollowedByANewOne() throws IOException {
        start().write(1).stop();
        start().write(2).stop();
        RunningServer server = start().write(3);
        disk.lose(Records.LOGS.resolve("log.3"));
        server.files.check(server.log);
        server.write(4);
        assertThat(logs(disk)).containsExactly(1L, 2L, 4L);
    }

    /** Each start writes in a new epoch, so that a crash can leave empty logs of many names. */
    @Test
    void powerFailuresAtAnyStepLoseNoWriteAndLeaveAtMostThreeLogs() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            SimDisk failing = new SimDisk(seed);
            failing.createDirectories(Records.LOGS);
            long acknowledged = 0;
            for (int epoch = 1; epoch <= 15; epoch++) {
                RunningServer server = RunningServer.standalone(failing, DIRS, "");
                assertThat(server.recovered.lastZxid()).as("seed %d", seed).isGreaterThanOrEqualTo(acknowledged);
                failing.losePowerAfter(random.nextInt(20));
                try {
                    for (int counter = 1; true; counter++) {
                        server.write(Zxid.of(epoch, counter));
                        acknowledged = Zxid.of(epoch, counter);
                    }
                } catch (SimDisk.PowerLoss expected) {
                    failing.crash();
                }
                assertThat(logs(failing)).as("seed %d", seed).hasSizeLessThanOrEqualTo(3);
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java reports no number of links there")
    void aBackupOfHardLinksKeepsItsOwnThirdLog(@TempDir Path root) throws IOException {
        DataDirs real = DataDirs.of(root, root);
        real.prepare(true);
        for (long zxid = 1; zxid <= 3; zxid++) {
            RunningServer.standalone(new FileDisk(), real, "").write(zxid).stop();
        }
        Path backup = Files.createLink(root.resolve("log.3"), real.logs().resolve("log.3"));
        byte[] before = Files.readAllBytes(backup);
        RunningServer.standalone(new FileDisk(), real, "").write(4).stop();

        assertThat(backup).hasBinaryContent(before);
        assertThat(RunningServer.standalone(new FileDisk(), real, "").recovered.lastZxid())
                .isEqualTo(4);
    }
}
