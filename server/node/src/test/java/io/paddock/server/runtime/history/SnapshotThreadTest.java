package io.paddock.server.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.Compression;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hazard H6: no snapshot is written of a tree whose log has since been truncated or replaced. */
class SnapshotThreadTest {

    private static final Path SNAPSHOTS = Path.of("/data/version-2");

    private final SimDisk disk = new SimDisk(1);
    private final HistoryChanges changes = new HistoryChanges();
    private final CompletableFuture<TreeCapture> captured = new CompletableFuture<>();
    private Supplier<CompletableFuture<TreeCapture>> capturing = () -> captured;
    private final SnapshotThread thread;
    private final Tree tree = new Tree(1);

    SnapshotThreadTest() {
        disk.createDirectories(SNAPSHOTS);
        tree.lastZxid(0x100000007L);
        thread = new SnapshotThread(
                new SnapshotWriter(disk, SNAPSHOTS, new SnapshotOptions(Compression.NONE, false, false)),
                new Retention(disk, SNAPSHOTS, SNAPSHOTS),
                3,
                () -> capturing.get(),
                new Metrics().newCounters(),
                new Object(),
                changes);
    }

    @Test
    void aSnapshotIsWritten() throws Exception {
        thread.tryRequest();
        captured.complete(tree.capture());
        expect("snapshot.100000007");
    }

    @Test
    void aRequestDuringASnapshotGetsTheNextSnapshot() throws Exception {
        ArrayDeque<CompletableFuture<TreeCapture>> captures =
                new ArrayDeque<>(List.of(captured, new CompletableFuture<>()));
        CompletableFuture<TreeCapture> later = captures.getLast();
        capturing = captures::remove;
        thread.tryRequest();
        List<CompletableFuture<DataAccess.WrittenSnapshot>> asked = List.of(thread.take(), thread.take());

        captured.complete(tree.capture());
        tree.lastZxid(0x100000009L);
        later.complete(tree.capture());

        for (CompletableFuture<DataAccess.WrittenSnapshot> each : asked) {
            assertThat(each.get(30, TimeUnit.SECONDS).zxid()).isEqualTo(0x100000009L);
        }
        expect("snapshot.100000007", "snapshot.100000009");
    }

    @Test
    void anOperatorGetsNoSnapshotOfATreeThatIsNotServed() throws Exception {
        thread.setOperatorCapture(() -> CompletableFuture.completedFuture(null));
        thread.tryRequest();
        CompletableFuture<DataAccess.WrittenSnapshot> asked = thread.take();
        captured.complete(tree.capture());

        assertThat(asked.get(30, TimeUnit.SECONDS)).isNull();
        expect("snapshot.100000007");
    }

    @Test
    void anEarlierCaptureIsNotWrittenDuringATruncation() throws Exception {
        thread.tryRequest();
        changes.begin();
        captured.complete(tree.capture());
        expect();
    }

    @Test
    void anEarlierCaptureIsNotWrittenAfterATruncation() throws Exception {
        thread.tryRequest();
        changes.begin();
        changes.end();
        captured.complete(tree.capture());
        expect();
    }

    /** The truncation waits for the files, and a large snapshot would hold them for minutes. */
    @Test
    void aTruncationAbortsTheSnapshotThatIsBeingWritten() throws Exception {
        tree.create(io.paddock.common.Path.of("/large"), new byte[1 << 20], Acl.OPEN, 0, -1, 1, 1);
        thread.throttleWhile(() -> {
            changes.begin();
            return false;
        });
        thread.tryRequest();
        captured.complete(tree.capture());

        expect();
        assertThat(changes.isUnderWay()).as("the snapshot had begun").isTrue();
    }

    @Test
    void nothingIsWrittenOfATreeThatIsAboutToBeReplaced() throws Exception {
        changes.begin();
        thread.tryRequest();
        captured.complete(tree.capture());
        expect();
    }

    @Test
    void snapshotsResumeAfterATruncation() throws Exception {
        changes.begin();
        changes.end();
        thread.tryRequest();
        captured.complete(tree.capture());
        expect("snapshot.100000007");
    }

    @ParameterizedTest(name = "being replaced: {0}")
    @CsvSource({"false, false", "true, true"})
    void nothingIsPurgedOfAHistoryThatIsBeingReplaced(boolean replaced, boolean oldestStays) throws Exception {
        SnapshotWriter writer =
                new SnapshotWriter(disk, SNAPSHOTS, new SnapshotOptions(Compression.NONE, false, false));
        for (long zxid = 1; zxid <= 0x28; zxid++) { // More than go at a time.
            tree.lastZxid(zxid);
            try (TreeCapture image = tree.capture()) {
                writer.write(image);
            }
        }
        if (replaced) {
            changes.begin();
        }

        thread.startPurging(Duration.ofHours(1));
        captured.complete(tree.capture());
        thread.take().join(); // Behind the purge.

        assertThat(thread.stop()).isTrue();
        assertThat(disk.list(SNAPSHOTS).contains("snapshot.1")).isEqualTo(oldestStays);
        assertThat(disk.list(SNAPSHOTS)).hasSize(oldestStays ? 0x28 : 3);
    }

    @Test
    void aPurgeBySizeFollowsEachSnapshot() throws Exception {
        SnapshotWriter writer =
                new SnapshotWriter(disk, SNAPSHOTS, new SnapshotOptions(Compression.NONE, false, false));
        for (long zxid = 1; zxid <= 4; zxid++) {
            tree.lastZxid(zxid);
            try (TreeCapture image = tree.capture()) {
                writer.write(image);
            }
        }
        thread.purgeBy(new PurgeRule(1));
        tree.lastZxid(5);
        captured.complete(tree.capture());
        thread.take().join();
        CompletableFuture<Void> afterPurge = new CompletableFuture<>();
        thread.runLater(0, () -> afterPurge.complete(null));
        afterPurge.join();

        expect("snapshot.3", "snapshot.4", "snapshot.5");
    }

    /** That there are these files when the thread has ended. */
    private void expect(String... files) throws InterruptedException, IOException {
        assertThat(thread.stop()).isTrue();
        assertThat(disk.list(SNAPSHOTS)).containsExactly(files);
    }
}
