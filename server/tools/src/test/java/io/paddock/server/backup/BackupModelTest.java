package io.paddock.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.cli.output.Progress;
import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.SuppliedSnapshot;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.Txn;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random writes, snapshots, purges, backups, restores and moved files against a model that remembers every state of the server. A restore to
 * a time or zxid must give the state of that moment, or refuse and say why. The moment of a backup must never be refused.
 *
 * <p>{@code -Drounds=500} runs longer, {@code -Dseed=N} repeats a run.
 */
class BackupModelTest {

    private static final int STEPS = 60;

    @TempDir
    private Path folder;

    @Test
    void aRestoreGivesTheStateOfThatMomentOrRefuses() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        for (int round = 0; round < Integer.getInteger("rounds", Boolean.getBoolean("long") ? 6 : 1); round++) {
            Run run = new Run(seed + round, folder.resolve("round"));
            try {
                run.steps();
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError(
                        "repeat with -Dseed=" + (seed + round) + " -Drounds=1; steps: " + run.trace, e);
            }
            BackupFolder.delete(folder.resolve("round"));
        }
    }

    /** The server had this tree from that time on. */
    private record State(long timeMs, long zxid, long digest) {}

    private static final class Run {
        private final Random random;
        private final Path folder;
        private final Path backups;
        private final List<String> trace = new ArrayList<>();
        private final List<State> states = new ArrayList<>();
        private final List<Long> backupTimes = new ArrayList<>();
        /** The ctime of each entry of the snapshot directory, which a test cannot set. */
        private final Map<Path, Long> changeTimes = new HashMap<>();

        private History server;
        private long nowMs = History.START_MS;
        private int directories;
        private String error;

        Run(long seed, Path folder) throws IOException {
            this.random = new Random(seed);
            this.folder = folder;
            this.backups = folder.resolve("backups");
            this.server = new History(newDirectory());
            record();
        }

        void steps() throws IOException {
            take();
            for (int step = 0; step < STEPS; step++) {
                advance();
                switch (random.nextInt(25)) {
                    case 0, 1 -> snapshot();
                    case 2 -> purge();
                    case 3 -> elect();
                    case 4, 5, 6, 7 -> take();
                    case 8 -> restore(server);
                    case 9 -> replaceServer();
                    case 10 -> restoreOverHttp();
                    case 11, 12 -> probe();
                    case 13, 14 -> restoreAndUndo();
                    case 15 -> restoreFromSnapshotFile();
                    case 16 -> chmod();
                    case 17 -> restoreOverHttpAndUndo();
                    default -> write();
                }
            }
            for (int i = 0; i < 10; i++) {
                probe();
            }
            for (long timeMs : backupTimes) {
                assertThat(probeTime(timeMs))
                        .as("the time of a backup: %s", error)
                        .isTrue();
            }
        }

        private void advance() {
            nowMs += 1 + random.nextInt(3000);
        }

        private void write() throws IOException {
            var path = History.path(random.nextInt(4));
            byte[] data = Long.toString(nowMs).getBytes(StandardCharsets.UTF_8);
            Txn txn;
            if (server.tree.find(path) == Tree.NONE) {
                txn = new Txn.Create(OpCode.CREATE, path, data, Acl.OPEN, false, -1, 0);
            } else if (random.nextBoolean()) {
                txn = new Txn.Delete(OpCode.DELETE, path);
            } else {
                txn = new Txn.SetData(OpCode.SET_DATA, path, data, states.size());
            }
            server.nextTimeMs(nowMs);
            server.add(txn);
            note(txn.type() + " " + Zxid.toHex(server.zxid()));
            record();
        }

        private void elect() throws IOException {
            server.nextEpoch();
            record();
            write();
        }

        private void snapshot() throws IOException {
            note("snapshot");
            server.snapshot();
            changeTimes.remove(snapshots().get(0).path());
            dateSnapshots();
        }

        /** Keeps only a new snapshot. */
        private void purge() throws IOException {
            snapshot();
            note("purge");
            for (SnapshotFile old : snapshots().stream().skip(1).toList()) {
                Files.delete(old.path());
            }
            try (Stream<Path> files = Files.list(server.directories.logs())) {
                for (Path log : files.filter(Files::isRegularFile).toList()) {
                    Files.delete(log);
                }
            }
        }

        private void take() throws IOException {
            boolean stopped = random.nextInt(5) == 0;
            boolean full = random.nextInt(6) == 0;
            note("take" + (full ? " full" : "") + (stopped ? " stopped" : ""));
            String committed = (stopped ? "" : Zxid.toHex(server.zxid())) + "@" + nowMs;
            List<String> call = new ArrayList<>(List.of(committed, "take", backups.toString(), "--rate", "0"));
            if (full) {
                call.add("--full");
            }
            assertThat(call(server.directories, call)).as(error).isTrue();
            backupTimes.add(nowMs);
        }

        private void restore(History target) throws IOException {
            long timeMs = backupTimes.get(random.nextInt(backupTimes.size()));
            note("restore " + (timeMs - History.START_MS));
            assertThat(restore(
                            target.directories,
                            "--time",
                            Instant.ofEpochMilli(timeMs).toString()))
                    .as(error)
                    .isTrue();
            server = target;
            changeTimes.clear();
            server.restart();
            assertThat(server.tree.digest()).isEqualTo(digestAt(timeMs));
            record();
        }

        /** Follows the manual: moves the restored files out and the former files back. */
        private void restoreAndUndo() throws IOException {
            List<Path> before = dataFiles();
            restore(server);
            List<Path> kept = dataFiles().stream()
                    .filter(file -> isKept(file) && !before.contains(file))
                    .toList();
            long otherHistoryMs = writeAndMaybeTake();
            note("undo");
            moveFiles(server.directories.snapshots(), newDirectory());
            moveFiles(server.directories.logs(), newDirectory());
            for (Path file : kept) {
                Files.move(file, file.getParent().resolveSibling(file.getFileName()));
            }
            touchSnapshots();
            startWithMovedFiles(otherHistoryMs);
        }

        /** Downloads a snapshot, and later moves it into the emptied data directory. */
        private void restoreFromSnapshotFile() throws IOException {
            snapshot();
            Path snapshot = snapshots().get(0).path();
            Path download = Files.createDirectories(newDirectory());
            Files.copy(snapshot, download.resolve(snapshot.getFileName()));
            long otherHistoryMs = writeAndMaybeTake();
            note("snapshot file");
            moveFiles(server.directories.snapshots(), newDirectory());
            moveFiles(server.directories.logs(), newDirectory());
            moveFiles(download, server.directories.snapshots());
            touchSnapshots();
            startWithMovedFiles(otherHistoryMs);
        }

        /** This restore leaves the older files in place, so its undo only has to delete the new files. */
        private void restoreOverHttpAndUndo() throws IOException {
            List<Path> before = dataFiles();
            restoreOverHttp();
            long otherHistoryMs = writeAndMaybeTake();
            note("undo");
            for (Path file : dataFiles()) {
                if (!before.contains(file)) {
                    Files.delete(file);
                    changeTimes.remove(file);
                    changeTimes.put(file.getParent(), nowMs);
                }
            }
            startWithMovedFiles(otherHistoryMs);
        }

        private List<Path> dataFiles() throws IOException {
            try (Stream<Path> snapshots = Files.walk(server.directories.snapshots());
                    Stream<Path> logs = Files.walk(server.directories.logs())) {
                return Stream.concat(snapshots, logs)
                        .filter(Files::isRegularFile)
                        .toList();
            }
        }

        private static boolean isKept(Path file) {
            return file.getParent().getFileName().toString().startsWith("before-restore-");
        }

        private static List<Path> entries(Path directory) throws IOException {
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.toList();
            }
        }

        /** Returns the time of the write. */
        private long writeAndMaybeTake() throws IOException {
            advance();
            write();
            long writtenMs = nowMs;
            if (random.nextBoolean()) {
                take();
            }
            advance();
            return writtenMs;
        }

        private void startWithMovedFiles(long otherHistoryMs) throws IOException {
            server.restart();
            record();
            advance();
            if (random.nextBoolean()) {
                write();
            }
            take();
            probeTime(otherHistoryMs);
        }

        private static void moveFiles(Path from, Path to) throws IOException {
            Files.createDirectories(to);
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.move(file, to.resolve(file.getFileName()));
                }
            }
        }

        private void chmod() throws IOException {
            note("chmod");
            touchSnapshots();
        }

        private void touchSnapshots() throws IOException {
            snapshots().forEach(snapshot -> changeTimes.put(snapshot.path(), nowMs));
        }

        /** A new machine starts empty or from a backup. Either way it uses zxids again that another history has used. */
        private void replaceServer() throws IOException {
            note("new machine");
            History next = new History(newDirectory());
            if (random.nextBoolean()) {
                restore(next);
            } else {
                server = next;
                record();
            }
        }

        /** The AdminServer's restore keeps the log, and gives the new state the next zxid. */
        private void restoreOverHttp() throws IOException {
            note("http restore");
            Tree given = new History(newDirectory()).tree;
            given.lastZxid(server.zxid() + 1);
            try (TreeCapture former = server.tree.capture();
                    TreeCapture capture = given.capture()) {
                SuppliedSnapshot.replace(
                        new FileDisk(), server.directories.snapshots(), former, capture, SnapshotOptions.DEFAULTS);
            }
            server.restart();
            record();
        }

        private void probe() throws IOException {
            State near = states.get(random.nextInt(states.size()));
            switch (random.nextInt(3)) {
                case 0 -> probeTime(History.START_MS + random.nextLong(nowMs - History.START_MS + 5000));
                case 1 -> probeTime(Math.max(History.START_MS, near.timeMs() - random.nextInt(2)));
                default -> probeZxid(near.zxid() + random.nextInt(2));
            }
        }

        private boolean probeTime(long timeMs) throws IOException {
            Long digest = restoredDigest("--time", Instant.ofEpochMilli(timeMs).toString());
            if (digest == null) {
                assertThat(error).startsWith("No backup covers ");
                return false;
            }
            assertThat(timeMs).as("the future is unknown").isLessThanOrEqualTo(nowMs);
            assertThat(digest).as("the state at %d", timeMs - History.START_MS).isEqualTo(digestAt(timeMs));
            return true;
        }

        private void probeZxid(long zxid) throws IOException {
            Long digest = restoredDigest("--zxid", Zxid.toHex(zxid));
            if (digest == null) {
                assertThat(error)
                        .containsPattern("^No backup (contains|reaches|goes back)|is ambiguous|has no transaction");
                return;
            }
            assertThat(states.stream().filter(state -> state.zxid() == zxid).map(State::digest))
                    .as("the states with zxid %#x", zxid)
                    .contains(digest);
        }

        /** Returns null if the restore is refused. */
        private Long restoredDigest(String option, String value) throws IOException {
            Path directory = newDirectory();
            DataDirs target = DataDirs.of(directory, directory);
            if (!restore(target, option, value)) {
                assertThat(directory).doesNotExist();
                return null;
            }
            return new Recovery(new FileDisk(), target.snapshots(), target.logs(), RecoveryOptions.defaults(1))
                    .run()
                    .tree()
                    .digest();
        }

        private boolean restore(DataDirs target, String option, String value) {
            return call(target, List.of("", "restore", backups.toString(), "--foreign", option, value));
        }

        private boolean call(DataDirs target, List<String> arguments) {
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            BackupActions actions = new BackupActions(
                    new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                    new PrintStream(err, true, StandardCharsets.UTF_8),
                    new Progress(null),
                    file -> true,
                    changeTimes::get);
            boolean succeeded = Calls.run(
                    actions,
                    target,
                    arguments.get(0),
                    arguments.stream().skip(1).toArray());
            error = err.toString(StandardCharsets.UTF_8);
            return succeeded;
        }

        private long digestAt(long timeMs) {
            return states.stream()
                    .filter(state -> state.timeMs() <= timeMs)
                    .reduce((earlier, later) -> later)
                    .orElseThrow()
                    .digest();
        }

        private void record() throws IOException {
            states.add(new State(nowMs, server.zxid(), server.tree.digest()));
            dateSnapshots();
        }

        /** Gives new snapshot files the model's time. */
        private void dateSnapshots() throws IOException {
            entries(server.directories.snapshots()).forEach(entry -> changeTimes.putIfAbsent(entry, nowMs));
        }

        private List<SnapshotFile> snapshots() throws IOException {
            return SnapshotFile.list(new FileDisk(), server.directories.snapshots());
        }

        private Path newDirectory() {
            return folder.resolve("server" + directories++);
        }

        private void note(String step) {
            trace.add((nowMs - History.START_MS) + " " + step);
        }
    }
}
