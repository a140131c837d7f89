package io.paddock.simulation;

import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.log.FsyncMark;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.markers.HadDataFile;
import io.paddock.server.storage.markers.StandaloneFile;
import io.paddock.server.storage.markers.StandaloneMark;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.HistoryReplacement;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** What an operator does to the files of a stopped server. One simulated directory stands for {@code dataDir} and {@code dataLogDir}. */
record DataDirectory(SimPeer peer) {

    private SimDisk disk() {
        return peer.storage().disk();
    }

    void loseLogDirectory() {
        lose(name -> LogFile.isNamed(name) || name.equals(FsyncMark.NAME));
    }

    void deleteLogsAndSnapshots() {
        lose(name -> LogFile.isNamed(name) || SnapshotFile.isNamed(name));
    }

    void deleteVersion2() {
        lose(_ -> true);
    }

    void deleteHadDataFile() {
        disk().lose(SimStorage.DIRECTORY.resolveSibling(HadDataFile.NAME));
    }

    private void lose(Predicate<String> names) {
        peer.storage().files().stream().filter(names).forEach(name -> disk().lose(SimStorage.DIRECTORY.resolve(name)));
    }

    void copyVersion2From(DataDirectory source) {
        deleteVersion2();
        source.copyTo(disk());
    }

    private SimDisk copyTo(SimDisk target) {
        try {
            for (String name : peer.storage().files()) {
                copy(SimStorage.DIRECTORY.resolve(name), target);
            }
            target.forceDirectory(SimStorage.DIRECTORY);
            return target;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copy(Path file, SimDisk target) throws IOException {
        try (DiskFile from = disk().read(file);
                DiskFile to = target.create(file)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) from.size());
            while (bytes.hasRemaining() && from.read(bytes.position(), bytes) > 0) {}
            to.write(0, bytes.flip());
            to.force();
        } catch (NoSuchFileException folder) {
            // No server reads what is in a folder.
        }
    }

    /** Does what {@code backup restore} does after its checks. */
    void restore(SimSnapshot backup, long backupZxid) {
        try {
            Tree tree = Disaster.treeOf(backup);
            tree.lastZxid(backupZxid);
            HistoryReplacement.endSessions(tree);
            HistoryReplacement replacement = new HistoryReplacement(disk(), SimStorage.DIRECTORIES);
            long timeMs = peer.clock().wallMs();
            replacement.replaceBy(tree, replacement.epochsFor(tree, 0, timeMs).usual(), timeMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what the snapshots and logs hold, whatever the markers say. That is an empty tree if they cannot be loaded. */
    RecoveredState load() {
        SimDisk copy = new SimDisk(0);
        copy.createDirectories(SimStorage.DIRECTORY);
        Recovery recovery = new Recovery(
                copyTo(copy),
                SimStorage.DIRECTORY,
                SimStorage.DIRECTORY,
                peer.storage().reloadOptions());
        try {
            return recovery.run();
        } catch (DamagedData damaged) {
            return recovery.lost();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    StandaloneMark standaloneMark() {
        try {
            return new StandaloneFile(disk(), SimStorage.DIRECTORY).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasOnlySnapshotsOfFork() {
        StandaloneMark mark = standaloneMark();
        return mark != null
                && peer.storage().files().stream()
                        .filter(SnapshotFile::isNamed)
                        .allMatch(name -> FileName.of(name).zxid() > mark.afterZxid());
    }

    EpochFiles.Epochs epochs() {
        try {
            return new EpochFiles(disk(), SimStorage.DIRECTORY).stored();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
