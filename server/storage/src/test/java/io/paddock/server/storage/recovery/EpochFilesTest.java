package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.EpochFiles.Epochs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpochFilesTest {

    private static final Path DIRECTORY = Records.LOGS;

    private final SimDisk disk = Records.disk();

    @Test
    void whatWasWrittenSurvivesTheWorstCrash() throws IOException {
        new EpochFiles(disk, DIRECTORY).write(7, 6);
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(6, 1))).isEqualTo(new Epochs(7, 6));
    }

    @Test
    void aHardLinkedBackupKeepsItsEpoch(@TempDir Path directory) throws IOException {
        EpochFiles epochs = new EpochFiles(new FileDisk(), directory);
        epochs.write(3, 3);
        Path backup = Files.createLink(directory.resolve("backup"), directory.resolve("currentEpoch"));
        epochs.write(4, 4);
        assertThat(backup).hasContent("3");
        assertThat(epochs.stored()).isEqualTo(new Epochs(4, 4));
    }

    @Test
    void aRunningServerWithDataWritesItsVanishedFilesAgain() throws IOException {
        SimDisk running = Records.disk();
        DataDirs directories = new DataDirs(Records.LOGS, Records.LOGS);
        RunningServer server = RunningServer.standalone(running, directories, "");
        EpochFiles epochs = new EpochFiles(running, Records.LOGS);
        server.files.watch(epochs);
        epochs.write(7, 5);
        running.lose(Records.LOGS.resolve("acceptedEpoch"));
        running.lose(Records.LOGS.resolve("currentEpoch"));

        server.files.check(server.log);
        running.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(new EpochFiles(running, Records.LOGS).stored()).isEqualTo(new EpochFiles.Epochs(7, 5));
    }

    @Test
    void missingFilesFollowFromTheHistory() throws IOException {
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(3, 9))).isEqualTo(new Epochs(3, 3));
        assertThat(text("currentEpoch")).isEqualTo("3");
        assertThat(text("acceptedEpoch")).isEqualTo("3");
    }

    @Test
    void aHistoryThatWasReceivedAndNotAcknowledgedIsNoReasonToRefuse() throws IOException {
        new EpochFiles(disk, DIRECTORY).write(2, 1);
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(2, 3))).isEqualTo(new Epochs(2, 1));
    }

    @Test
    void noEpochIsOfferedAgainThatDataFromElsewhereHavePassed() throws IOException {
        new EpochFiles(disk, DIRECTORY).write(3, 3);
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(50, 7))).isEqualTo(new Epochs(50, 3));
    }

    @Test
    void anEpochWhoseRenamingWasLostIsTakenFromItsUnfinishedFile() throws IOException {
        new EpochFiles(disk, DIRECTORY).write(2, 1);
        write("currentEpoch.tmp", "2");
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(2, 3))).isEqualTo(new Epochs(2, 2));
    }

    @Test
    void anAcceptedEpochBehindTheCurrentOneIsRaised() throws IOException {
        write("acceptedEpoch", "1");
        write("currentEpoch", "4");
        assertThat(new EpochFiles(disk, DIRECTORY).load(Zxid.of(4, 1))).isEqualTo(new Epochs(4, 4));
        assertThat(text("acceptedEpoch")).isEqualTo("4");
    }

    @Test
    void aFileWithoutANumberIsReported() throws IOException {
        write("currentEpoch", "four\n");
        assertThatThrownBy(() -> new EpochFiles(disk, DIRECTORY).load(0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Found four in /data/version-2/currentEpoch");
    }

    @Test
    void aPowerFailureLeavesTheOldOrTheNewEpoch() throws IOException {
        for (int seed = 0; seed < 3_000; seed++) {
            long old = List.of(8, 9, 18, 19, 99).get(seed % 5);
            SimDisk failing = new SimDisk(seed * 7919L);
            failing.createDirectories(DIRECTORY);
            EpochFiles files = new EpochFiles(failing, DIRECTORY);
            files.write(old, old);
            failing.losePowerAfter(seed % 4);
            assertThatThrownBy(() -> files.write(old + 1, old + 1)).isInstanceOf(SimDisk.PowerLoss.class);
            failing.crash();
            Epochs found = new EpochFiles(failing, DIRECTORY).stored();
            assertThat(found.accepted()).isBetween(old, old + 1);
            assertThat(found.current()).isBetween(old, found.accepted());
        }
    }

    private void write(String name, String text) throws IOException {
        if (disk.exists(DIRECTORY.resolve(name))) {
            disk.delete(DIRECTORY.resolve(name));
        }
        try (DiskFile file = disk.create(DIRECTORY.resolve(name))) {
            file.write(0, ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    private String text(String name) throws IOException {
        try (DiskFile file = disk.read(DIRECTORY.resolve(name))) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return new String(bytes.array(), StandardCharsets.US_ASCII);
        }
    }
}
