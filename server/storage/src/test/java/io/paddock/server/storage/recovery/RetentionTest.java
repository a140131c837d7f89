package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FaultyDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.snapshot.Compression;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.wire.Proposal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTest {

    private static final Path SNAPSHOTS = Path.of("/data/version-2");
    private static final Path LOGS = Path.of("/logs/version-2");

    private final SimDisk disk = new SimDisk(1);

    RetentionTest() {
        disk.createDirectories(SNAPSHOTS);
        disk.createDirectories(LOGS);
    }

    @Test
    void theNewestSnapshotsAndTheLogsBehindTheOldestOfThemStay() throws IOException {
        snapshots(0, 0x10, 0x20, 0x30, 0x40);
        logs("log.1", "log.f", "log.1f", "log.21", "log.2f", "log.41");
        assertThat(purge(3)).containsExactly("snapshot.0", "snapshot.10", "log.1", "log.f");
        assertThat(disk.list(SNAPSHOTS)).containsExactly("snapshot.20", "snapshot.30", "snapshot.40");
        assertThat(disk.list(LOGS)).containsExactly("log.1f", "log.21", "log.2f", "log.41");
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(disk.list(SNAPSHOTS)).hasSize(3);
        assertThat(purge(3)).isEmpty();
    }

    @Test
    void aFileThatWasRemovedFromAFolderDoesNotReturnAfterAPowerFailure() throws IOException {
        Path folder = LOGS.resolve("replaced-1");
        disk.createDirectories(folder);
        disk.create(folder.resolve("log.1")).close();
        disk.forceDirectory(folder);

        new Retention(disk, SNAPSHOTS, LOGS).remove(List.of(folder.resolve("log.1")));

        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(disk.list(folder)).isEmpty();
    }

    @Test
    void noSnapshotIsReadWholeWhereNothingCanGo() throws IOException {
        snapshots(0x20, 0x30, 0x40);
        logs("log.1f", "log.2f", "log.3f");
        long before = disk.bytesRead();
        assertThat(purge(3)).isEmpty();
        assertThat(disk.bytesRead() - before).isLessThan(disk.size(SNAPSHOTS.resolve("snapshot.20")));
    }

    @Test
    void aSnapshotThatCannotBeReadDoesNotCount() throws IOException {
        snapshots(0x10, 0x20, 0x30, 0x40, 0x50);
        disk.flip(SNAPSHOTS.resolve("snapshot.40"), 30, 1);
        disk.create(SNAPSHOTS.resolve("snapshot.60")).close();
        logs("log.11", "log.21", "log.31", "log.41");
        assertThat(purge(3)).containsExactly("snapshot.10");
        assertThat(disk.list(SNAPSHOTS))
                .containsExactly("snapshot.20", "snapshot.30", "snapshot.40", "snapshot.50", "snapshot.60");
        assertThat(disk.list(LOGS)).hasSize(4);
    }

    @Test
    void ofSnapshotsThatAreKnownOnlyTheNewestThreeAreReadAgain() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        snapshots(1, 2, 3, 4, 5, 6);
        assertThat(retention.removable(5)).containsExactly(SNAPSHOTS.resolve("snapshot.1"));

        disk.flip(SNAPSHOTS.resolve("snapshot.2"), 30, 1);
        assertThat(retention.removable(5)).as("it is not read again").hasSize(1);
        disk.flip(SNAPSHOTS.resolve("snapshot.4"), 30, 1);
        assertThat(retention.removable(5)).as("this one is").isEmpty();
    }

    @Test
    void whatThisProcessHasWrittenIsKnown() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        snapshots(1, 2, 3, 4, 5);
        disk.flip(SNAPSHOTS.resolve("snapshot.2"), 30, 1);
        assertThat(retention.removable(4)).isEmpty();
        retention.onWritten(SNAPSHOTS.resolve("snapshot.2"));
        assertThat(retention.removable(4)).containsExactly(SNAPSHOTS.resolve("snapshot.1"));
    }

    @Test
    void twoFilesOfOneZxidAreOneSnapshot() throws IOException {
        snapshots(1, 2, 3);
        try (TreeCapture capture = tree(3)) {
            new SnapshotWriter(disk, SNAPSHOTS, new SnapshotOptions(Compression.GZ, true, true)).write(capture);
        }
        assertThat(purge(3)).isEmpty();
    }

    @Test
    void withoutAUsableSnapshotNothingGoes() throws IOException {
        disk.create(SNAPSHOTS.resolve("snapshot.5")).close();
        logs("log.1", "log.6");
        assertThat(purge(3)).isEmpty();
    }

    @Test
    void onlyWhatAServerHasNamedIsRemoved() throws IOException {
        snapshots(0x10, 0x20, 0x30);
        List<String> ofPeople = List.of(
                "%s",
                "%s.",
                "%s.zz",
                "%s.1 (copy)",
                "%s.1.bak",
                "%s.1.gz.bak",
                "%s.1~",
                "%s.1_old",
                "%s.1-2026-01-01",
                "%s.before-upgrade",
                "%s.A",
                "%s.+1",
                "%s.-1",
                " %s.1",
                "my%s.1",
                "unfinished-%s.1 (copy)",
                "unfinished-notes");
        logs("log.1", "log.9", "log.21");
        logs(ofPeople.stream().map(name -> String.format(name, "log")).toArray(String[]::new));
        List<String> beside =
                ofPeople.stream().map(name -> String.format(name, "snapshot")).toList();
        for (String name : beside) {
            disk.create(SNAPSHOTS.resolve(name)).close();
        }
        for (String name : List.of("snapshot.3.tmp", "snapshot.4.gz", "currentEpoch", "unfinished-snapshot.31")) {
            disk.create(SNAPSHOTS.resolve(name)).close();
        }
        // log.9 is the one that snapshot.10 needs.
        assertThat(purge(3)).containsExactly("snapshot.3.tmp", "snapshot.4.gz", "log.1");
        assertThat(disk.list(LOGS)).hasSize(2 + ofPeople.size()).contains("log.9", "log.21");
        assertThat(disk.list(SNAPSHOTS)).containsAll(beside).contains("currentEpoch", "unfinished-snapshot.31");
        snapshots(0x40);
        assertThat(disk.list(SNAPSHOTS)).containsAll(beside).doesNotContain("unfinished-snapshot.31");
    }

    @Test
    void whatALeaderHasReplacedGoesWhenAllOfItIsOld() throws IOException {
        snapshots(0x10, 0x20, 0x30);
        Path old = LOGS.resolve("replaced-1");
        Path newer = LOGS.resolve("replaced-2");
        Path noted = SNAPSHOTS.resolve("replaced-1");
        for (Path folder : List.of(old, newer, noted)) {
            disk.createDirectories(folder);
            disk.create(folder.resolve("log.1")).close();
        }
        disk.create(old.resolve("snapshot.f")).close();
        disk.create(newer.resolve("log.10")).close();
        disk.create(noted.resolve("notes")).close();
        assertThat(new Retention(disk, SNAPSHOTS, LOGS).removableForSpace(3, zxid -> false))
                .containsExactly(old.resolve("log.1"), old.resolve("snapshot.f"));
        assertThat(purge(3)).containsExactly("log.1", "snapshot.f");
        assertThat(disk.list(old)).isEmpty();
        assertThat(disk.list(newer)).hasSize(2);
        assertThat(disk.list(noted)).hasSize(2);
        assertThat(Quarantine.newFolder(disk, LOGS, "replaced-")).isEqualTo(old);
    }

    @Test
    void fewerThanThreeSnapshotsAreNotKept() {
        assertThatThrownBy(() -> purge(2))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("count should be greater than or equal to 3");
    }

    @Test
    void forSpaceALogGoesOnlyIfItIsClosedAndTheSnapshotHoldsAllOfIt() throws IOException {
        try (TxnLog log = new TxnLog(disk, LOGS, 0, new TxnLogOptions(4096, true, 1000, -1), TxnLogListener.NONE)) {
            for (long zxid = 1; zxid <= 3; zxid++) {
                TxnHeader header = new TxnHeader(1, 1, zxid, 1, OpCode.ERROR);
                log.append(
                        zxid,
                        Proposal.of(new LoggedTxn(header, new Txn.Failure(ErrorCode.NO_NODE), null))
                                .payload());
            }
        }
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        Path log = LOGS.resolve("log.1");
        snapshots(0, 2);
        assertThat(retention.removableForSpace(1, zxid -> true)).containsExactly(SNAPSHOTS.resolve("snapshot.0"));
        snapshots(3);
        assertThat(retention.removableButOne()).hasSize(2).doesNotContain(log);
        assertThat(retention.removableForSpace(1, zxid -> true)).hasSize(3).contains(log);
        disk.flip(SNAPSHOTS.resolve("snapshot.3"), 30, 1);
        assertThat(retention.removableForSpace(1, zxid -> true)).containsExactly(SNAPSHOTS.resolve("snapshot.0"));
    }

    @Test
    void aPurgeBySizeBeginsNearTheBudgetAndCountsTheLogs() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        snapshots(1, 2, 3, 4, 5, 6, 7, 8);
        long each = disk.size(SNAPSHOTS.resolve("snapshot.1"));
        assertThat(retention.removableBeyond(3, new PurgeRule(10 * each), 0)).isEmpty();

        try (DiskFile log = disk.create(LOGS.resolve("log.8"))) {
            log.write(0, ByteBuffer.allocate((int) each));
        }
        assertThat(retention.removableBeyond(3, new PurgeRule(10 * each), 0))
                .as("6 snapshots and the log fit into 3/4 of it")
                .hasSize(2);
        assertThat(retention.removableBeyond(4, new PurgeRule(1), 0))
                .as("the configured number stays")
                .hasSize(4);
    }

    @Test
    void snapshotsCountAgainstTheirOwnVolume() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        snapshots(1, 2, 3, 4, 5, 6, 7, 8);
        long each = disk.size(SNAPSHOTS.resolve("snapshot.1"));
        assertThat(retention.removableBeyond(3, PurgeRule.forVolumes(100 * each, each), 0))
                .isEmpty();
        assertThat(retention.removableBeyond(3, PurgeRule.forVolumes(each, 100 * each), 0))
                .hasSize(5);
    }

    @Test
    void aLogFromAClockThatWasBehindDoesNotShortenTheHistory() throws IOException {
        long dayMs = PurgeRule.HISTORY.toMillis();
        long[] startsMs = {dayMs, 99 * dayMs, 2 * dayMs, 9 * dayMs + 1, 8 * dayMs, 10 * dayMs};
        for (int zxid = 1; zxid <= startsMs.length; zxid++) {
            TxnHeader header = new TxnHeader(1, 0, zxid, startsMs[zxid - 1], OpCode.ERROR);
            ByteBuffer bytes = ByteBuffer.allocate(1024).position(LogFormat.HEADER_BYTES + LogFormat.PREFIX_BYTES);
            bytes.put(new LoggedTxn(header, new Txn.Failure(ErrorCode.NO_NODE), null).encode());
            try (DiskFile log = disk.create(LOGS.resolve("log." + zxid))) {
                log.write(0, bytes.flip());
            }
        }
        snapshots(1, 2, 3, 4, 5, 6, 7);
        assertThat(new Retention(disk, SNAPSHOTS, LOGS).removableBeyond(3, new PurgeRule(1L << 40), 10 * dayMs))
                .contains(SNAPSHOTS.resolve("snapshot.2"))
                .doesNotContain(SNAPSHOTS.resolve("snapshot.3"));
    }

    @Test
    void theDailyPurgeFindsCorruptionInAVerifiedSnapshot() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        snapshots(1, 2, 3, 4);
        assertThat(retention.removableBeyond(3, new PurgeRule(1), 0)).hasSize(1);
        disk.flip(SNAPSHOTS.resolve("snapshot.2"), 30, 1);
        retention.distrustNewest();
        assertThat(retention.removableBeyond(3, new PurgeRule(1), 0)).isEmpty();
    }

    @Test
    void onlyAPurgeForSpaceRemovesTheLogThatALearnerNeeds() throws IOException {
        Retention retention = new Retention(disk, SNAPSHOTS, LOGS);
        retention.keepLogFrom(() -> 0x12);
        snapshots(0x30, 0x40, 0x50);
        logs("log.1", "log.11", "log.21", "log.2f");

        assertThat(retention.removable(3)).containsExactly(LOGS.resolve("log.1"));
        assertThat(retention.removableBeyond(3, new PurgeRule(1), 0)).containsExactly(LOGS.resolve("log.1"));
        assertThat(retention.removableForSpace(3, zxid -> false)).hasSize(3);
    }

    @Test
    void aReplacedFolderThatCannotBeListedIsSkipped() throws IOException {
        snapshots(1, 2, 3, 4);
        Path folder = LOGS.resolve("replaced-1");
        disk.createDirectories(folder);

        for (IOException failure : List.of(new NotDirectoryException("a file"), new AccessDeniedException("root's"))) {
            Disk faulty = FaultyDisk.failing(disk, "list", folder, failure);
            assertThat(new Retention(faulty, SNAPSHOTS, LOGS).removable(3))
                    .containsExactly(SNAPSHOTS.resolve("snapshot.1"));
            assertThat(Quarantine.newFolder(faulty, LOGS, "replaced-")).isEqualTo(LOGS.resolve("replaced-2"));
        }
    }

    @Test
    void aSnapshotThatHasJustVanishedTakesNoSpace() throws IOException {
        snapshots(1, 2);
        Path gone = SNAPSHOTS.resolve("snapshot.2");
        Retention retention =
                new Retention(FaultyDisk.failing(disk, "size", gone, new NoSuchFileException("gone")), SNAPSHOTS, LOGS);

        retention.onWritten(gone);

        assertThat(retention.inventory().totalBytes()).isEqualTo(disk.size(SNAPSHOTS.resolve("snapshot.1")));
    }

    private List<String> purge(int keep) throws IOException {
        return new Retention(disk, SNAPSHOTS, LOGS)
                .purge(keep).stream().map(path -> path.getFileName().toString()).toList();
    }

    private void snapshots(long... zxids) throws IOException {
        for (long zxid : zxids) {
            try (TreeCapture capture = tree(zxid)) {
                new SnapshotWriter(disk, SNAPSHOTS, SnapshotOptions.DEFAULTS).write(capture);
            }
        }
    }

    private static TreeCapture tree(long zxid) {
        Tree tree = new Tree(1);
        tree.lastZxid(zxid);
        return tree.capture();
    }

    private void logs(String... names) throws IOException {
        for (String name : names) {
            disk.create(LOGS.resolve(name)).close();
        }
        disk.forceDirectory(LOGS);
    }
}
