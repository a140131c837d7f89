package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.QuorumFixture;
import io.paddock.server.storage.LogLines;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryFilesTest {

    private final SimDisk disk = Records.disk();
    private final HistoryFiles files = new HistoryFiles(disk, Records.LOGS, Records.LOGS, false);

    @Test
    void aCutRemovesLaterFilesTheRestOfItsOwnAndSnapshotsBeyondIt() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        Records.write(disk, Records.small(), 4, 5);
        snapshot(3);
        snapshot(5);
        assertThat(files.truncate(2)).isTrue();
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(disk.list(Records.LOGS)).containsExactly("log.1", "snapshot.0");
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L);
    }

    @Test
    void aSnapshotOfALaterEpochLeavesTheLogsForThePurge() throws Exception {
        Records.write(disk, Records.small(), 1, 2, 3);
        Tree tree = new Tree(1);
        tree.lastZxid(1L << 32);
        try (TreeCapture capture = tree.capture()) {
            files.replace(capture, null, SnapshotOptions.DEFAULTS, () -> {});
        }
        assertThat(disk.list(Records.LOGS)).containsExactly("replaced-1", "snapshot.100000000");
        assertThat(disk.list(Records.LOGS.resolve("replaced-1"))).containsExactly("log.1");
    }

    @Test
    void aRecoveryWarnsOfLostWritesOnlyIfTheServerHadWrites() throws Exception {
        snapshot(0);
        assertThat(warningsOfRecovery(5)).as("a new observer").isEmpty();
        assertThat(warningsOfRecovery(9)).singleElement().asString().contains("lost writes", "before-restore-2");
    }

    @Test
    void aRecoveryWarnsOfWritesThatOnlyTheLogHas() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1);
        assertThat(warningsOfRecovery(5)).hasSize(1);
    }

    private List<String> warningsOfRecovery(long epoch) throws IOException {
        Tree tree = new Tree(1);
        tree.lastZxid(epoch << 32);
        try (LogLines log = new LogLines(HistoryFiles.class);
                TreeCapture capture = tree.capture()) {
            files.supersede(capture, null, SnapshotOptions.DEFAULTS, () -> {});
            return log.lines().stream().filter(line -> line.startsWith("WARN")).toList();
        }
    }

    @Test
    void theLogGoesOnBehindACut() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        assertThat(files.truncate(2)).isTrue();
        long next = 1L << 32 | 1;
        Records.write(disk, Records.small(), next);
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L, next);
    }

    @Test
    void aCutAtTheSnapshotItselfLeavesNothingBehindIt() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        snapshot(2);
        assertThat(files.truncate(2)).isTrue();
        assertThat(Records.recover(disk, 2)).isEmpty();
    }

    @Test
    void aCutAtATransactionThatIsNotThereChangesNothing() throws Exception {
        snapshot(5);
        Records.write(disk, Records.small(), 6, 7);
        assertThat(files.truncate(9)).isFalse();
        assertThat(files.truncate(4)).as("before all that is left").isFalse();
        assertThat(Records.recover(disk, 5)).containsExactly(6L, 7L);
    }

    @Test
    void aCutBehindDamageIsRefused() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        Records.write(disk, Records.small(), 4, 5);
        disk.flip(Records.LOGS.resolve("log.1"), 40, 1);
        assertThat(files.truncate(4)).isFalse();
        assertThat(disk.list(Records.LOGS)).containsExactly("log.1", "log.4", "paddock.forced", "snapshot.0");
    }

    @Test
    void aReceivedSnapshotReplacesEverything() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        snapshot(3);
        Tree received = new Tree(1);
        received.lastZxid(2);
        try (TreeCapture capture = received.capture()) {
            files.replace(capture, null, SnapshotOptions.DEFAULTS, () -> {});
        }
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(disk.list(Records.LOGS)).containsExactly("snapshot.0", "snapshot.2");
    }

    @Test
    void whatAReceivedSnapshotReplacesIsKeptIfSomebodyMayCountOnIt() throws Exception {
        snapshot(0);
        Records.write(disk, Records.small(), 1, 2, 3);
        snapshot(3);
        Tree received = new Tree(1);
        received.lastZxid(2);
        HistoryFiles keeping = new HistoryFiles(disk, Records.LOGS, Records.LOGS, true);
        try (TreeCapture capture = received.capture()) {
            keeping.replace(capture, null, SnapshotOptions.DEFAULTS, () -> {});
        }
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(disk.list(Records.LOGS)).containsExactly("replaced-1", "replaced-2", "snapshot.0", "snapshot.2");
        assertThat(disk.list(Records.LOGS.resolve("replaced-1"))).containsExactly("snapshot.3");
        assertThat(disk.list(Records.LOGS.resolve("replaced-2"))).containsExactly("log.1");
    }

    @Test
    void theFormerSnapshotOfTheSameNameStaysUntilTheNewOneIsWhole() throws Exception {
        snapshot(3);
        Tree received = new Tree(1);
        for (int i = 0; i < 20; i++) { // So much that it is forced before its end.
            received.create(Path.of("/" + i), new byte[1 << 20], Acl.OPEN, 0, 3, 0, 0);
        }
        received.lastZxid(3);
        List<Boolean> there = new ArrayList<>();
        try (TreeCapture capture = received.capture()) {
            files.replace(
                    capture,
                    null,
                    SnapshotOptions.DEFAULTS,
                    () -> there.add(disk.exists(Records.LOGS.resolve("snapshot.3"))));
        }
        assertThat(there).isNotEmpty().containsOnly(true);
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(Records.recover(disk, 3)).isEmpty();
        assertThat(disk.list(Records.LOGS)).containsExactly("snapshot.3");
    }

    @Test
    void theRecordedSnapshotOfALeaderIsReadAndSentOn() throws IOException {
        byte[] stream = QuorumFixture.messages("06-rejoin-snap.txt").stream()
                .filter(message -> message.title().startsWith("SNAPSHOT STREAM"))
                .findFirst()
                .orElseThrow()
                .bytes();
        Tree tree = SnapshotReader.readFromLeader(new ByteArrayInputStream(stream), 1, 0x300000002L, 1 << 20)
                .tree();
        assertThat(tree.lastZxid()).isEqualTo(0x300000002L);
        assertThat(tree.sessions()).hasSize(3);
        assertThat(tree.find(Path.of("/sa"))).isNotEqualTo(Tree.NONE);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TreeCapture capture = tree.capture()) {
            SnapshotWriter.streamToLearner(capture, out);
        }
        assertThat(out.size()).isEqualTo(stream.length);
        Tree again = SnapshotReader.readFromLeader(
                        new ByteArrayInputStream(out.toByteArray()), 2, 0x300000002L, 1 << 20)
                .tree();
        assertThat(again.digest()).isEqualTo(tree.digest());
        assertThat(again.sessions()).isEqualTo(tree.sessions());
    }

    private void snapshot(long zxid) throws IOException {
        Tree tree = new Tree(1);
        tree.lastZxid(zxid);
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(disk, Records.LOGS, SnapshotOptions.DEFAULTS).write(capture);
        }
    }
}
