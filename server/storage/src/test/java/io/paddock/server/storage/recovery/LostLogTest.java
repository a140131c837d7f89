package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.paddock.common.Zxid;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.ReachedZxid;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start notices that the newest log is missing, even if the whole log directory is new (storage, section 4.7). */
class LostLogTest {

    private static final DataDirs DIRS = DataDirs.of(Path.of("/data"), Path.of("/logs"));

    private SimDisk disk;

    @BeforeEach
    void createDisk() {
        disk = new SimDisk(1);
        disk.createDirectories(DIRS.snapshots());
        disk.createDirectories(DIRS.logs());
    }

    private RunningServer standalone() throws IOException {
        return RunningServer.standalone(disk, DIRS, "");
    }

    private RunningServer voter() throws IOException {
        return RunningServer.voter(disk, DIRS, Records.small());
    }

    private void loseLogDirectory() throws IOException {
        disk.kill();
        for (String name : disk.list(DIRS.logs())) {
            disk.lose(DIRS.logs().resolve(name));
        }
    }

    private String refusedLoss(String accepted) {
        DamagedData refusal =
                catchThrowableOfType(DamagedData.class, () -> RunningServer.standalone(disk, DIRS, accepted));
        assertThat(refusal).as("the refusal").isNotNull();
        return refusal.operatorSteps().replaceAll("(?s).*paddock.acceptDataLoss=(\\S+).*", "$1");
    }

    private void logLikeZooKeeper(long zxid) {
        try (TxnLog log = new TxnLog(disk, DIRS.logs(), 0, Records.small(), TxnLogListener.NONE)) {
            log.append(zxid, Records.error(zxid));
        }
    }

    @Test
    void aStandaloneServerRefusesToStartWithoutItsNewestLogAndChangesNothing() throws IOException {
        standalone().write(1, 2).stop();
        standalone().write(3, 4).stop();
        disk.crash(Loss.NOTHING_SURVIVES);
        disk.lose(DIRS.logs().resolve("log.3"));
        long written = disk.bytesWritten();
        List<String> files = disk.list(DIRS.snapshots());

        assertThatThrownBy(this::standalone).hasMessageContainingAll("log.3 is missing", "ends at 0x2", "logged 0x3");
        assertThat(disk.list(DIRS.snapshots())).isEqualTo(files);
        assertThat(disk.bytesWritten()).isEqualTo(written);
    }

    @Test
    void aSnapshotInTheMiddleOfTheLogHidesNoLoss() throws IOException {
        standalone().write(1, 2, 3).snapshot(2);
        loseLogDirectory();
        assertThat(refusedLoss("")).startsWith("0x3-");
    }

    @Test
    void theFirstWriteAfterASnapshotIsRecorded() throws IOException {
        standalone().write(1, 2).snapshot(2).write(3);
        loseLogDirectory();
        assertThat(refusedLoss("")).startsWith("0x3-");
    }

    @Test
    void aSnapshotOfAllWritesNeedsNoLog() throws IOException {
        standalone().write(1, 2).snapshot(2);
        loseLogDirectory();
        assertThat(standalone().recovered.lastZxid()).isEqualTo(2);
    }

    @Test
    void anAcceptedLossAcceptsNoLaterLossOfTheSameZxid() throws IOException {
        standalone().write(1);
        loseLogDirectory();
        String first = refusedLoss("true");
        assertThat(RunningServer.standalone(disk, DIRS, first).recovered.lastZxid())
                .isZero();
        RunningServer server = standalone();
        server.timeMs = 1;
        server.write(1);
        loseLogDirectory();

        assertThat(refusedLoss(first)).startsWith("0x1-").isNotEqualTo(first);
    }

    @Test
    void aServerWithoutSnapshotsAndLogsStartsOnlyAfterInit() throws IOException {
        standalone().write(1);
        loseLogDirectory();
        disk.lose(DIRS.snapshots().resolve("snapshot.0"));
        assertThat(refusedLoss("")).startsWith("0x1-");

        disk.create(Path.of("/data/initialize")).close();
        standalone().stop();
        assertThat(standalone().recovered.lastZxid()).isZero();
    }

    @Test
    void aLogThatIsMerelyShortStarts() throws IOException {
        standalone().write(1, 2, 3).snapshot(1).stop();
        try (DiskFile log = disk.edit(DIRS.logs().resolve("log.1"))) {
            log.truncate(LogFormat.HEADER_BYTES + 2L * (LogFormat.FRAME_BYTES + Records.error(1).length));
        }
        assertThat(standalone().recovered.lastZxid()).isEqualTo(2);
    }

    @Test
    void aVoterWithoutItsNewestLogIsShortenedAtEveryStart() throws IOException {
        standalone().write(1).stop();
        voter().write(2).stop();
        disk.lose(DIRS.logs().resolve("log.2"));
        disk.lose(DIRS.logs().resolve("paddock.forced"));
        for (int start = 0; start < 2; start++) {
            RunningServer server = voter();
            assertThat(server.recovered.shortened()).isTrue();
            server.files.check(server.log);
            server.stop();
        }
    }

    @Test
    void logsOfAnotherReleaseAreProtectedFromTheFirstStart() throws IOException {
        standalone().write(1).stop();
        logLikeZooKeeper(2);
        standalone();
        disk.lose(DIRS.logs().resolve("log.2"));
        assertThat(refusedLoss("")).startsWith("0x2-");
    }

    @Test
    void laterDataOfAnotherReleaseSatisfiesTheRecord() throws IOException {
        standalone().write(1).stop();
        voter().write(2).stop();
        disk.lose(DIRS.logs().resolve("log.2"));
        logLikeZooKeeper(Zxid.of(1, 1));
        assertThat(voter().recovered.shortened()).isFalse();
    }

    @Test
    void noPowerFailureDuringAWriteASnapshotOrATruncationLooksLikeALoss() throws IOException {
        for (Loss loss : Loss.values()) {
            boolean interrupted = true;
            for (int changes = 0; interrupted; changes++) {
                createDisk();
                standalone().write(1, 2).stop();
                disk.losePowerAfter(changes);
                try {
                    voter().write(3, 4).snapshot(1).truncate(2).write(3).stop();
                    interrupted = false;
                } catch (SimDisk.PowerLoss expected) {
                    disk.crash(loss);
                }
                disk.losePowerAfter(-1);
                assertThat(voter().recovered.shortened())
                        .as("%s after %d changes", loss, changes)
                        .isFalse();
            }
        }
    }

    @Test
    void theLogThatATruncationLeavesIsProtected() throws IOException {
        standalone().write(1, 2).stop();
        voter().write(3).truncate(2);
        loseLogDirectory();
        assertThat(voter().recovered.shortened()).isTrue();
    }

    @Test
    void anOlderSnapshotFromTheLeaderIsNoLoss() throws IOException {
        standalone().write(1, 2).stop();
        voter().write(3).stop();
        try (TreeCapture received = RunningServer.capture(2)) {
            new HistoryFiles(disk, DIRS.snapshots(), DIRS.logs(), false)
                    .replace(received, null, SnapshotOptions.DEFAULTS, () -> {});
        }
        assertThat(voter().recovered.shortened()).isFalse();
    }

    @Test
    void aRestoreMovesTheRecordAsideWithTheHistory() throws IOException {
        standalone().write(1).stop();
        loseLogDirectory();
        List<Path> folders = new HistoryReplacement(disk, DIRS).replaceBy(new Tree(1), 256, 0);

        assertThat(ReachedZxid.read(disk, folders.get(0)).zxid()).isEqualTo(1);
        assertThat(ReachedZxid.read(disk, DIRS.snapshots())).isNull();
    }

    @Test
    void aCorruptRecordCountsAsAbsent() throws IOException {
        standalone().write(1).stop();
        disk.flip(DIRS.snapshots().resolve(ReachedZxid.NAME), "zxid=00".length(), 1);
        assertThat(ReachedZxid.read(disk, DIRS.snapshots())).isNull();
    }

    @Test
    void noWriteWaitsForAnFsyncOfTheRecord() throws IOException {
        RunningServer server = standalone();
        long before = disk.serialFsyncs();
        server.write(1);
        assertThat(disk.serialFsyncs() - before).as("the mark, then the batch").isEqualTo(2);

        before = disk.serialFsyncs();
        server.write(2, 3, 4);
        assertThat(disk.serialFsyncs() - before).isEqualTo(3);
        assertThat(ReachedZxid.read(disk, DIRS.snapshots()).zxid()).isEqualTo(1);
    }

    @Test
    void aBackupOfHardLinksKeepsItsOwnRecord(@TempDir Path root) throws IOException {
        DataDirs real = DataDirs.of(root, root);
        real.prepare(true);
        RunningServer.standalone(new FileDisk(), real, "").write(1).stop();
        Files.createLink(root.resolve(ReachedZxid.NAME), real.snapshots().resolve(ReachedZxid.NAME));
        RunningServer.standalone(new FileDisk(), real, "").write(2).stop();

        assertThat(ReachedZxid.read(new FileDisk(), root).zxid()).isEqualTo(1);
        assertThat(ReachedZxid.read(new FileDisk(), real.snapshots()).zxid()).isEqualTo(2);
    }
}
