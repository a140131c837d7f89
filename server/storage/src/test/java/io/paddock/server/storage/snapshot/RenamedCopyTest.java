package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.HistoryFiles;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Operators name copies by date, and {@code snapshot.20261221} is also a valid snapshot name. */
class RenamedCopyTest {

    private static final Path FILES = Records.LOGS;

    private final SimDisk disk = Records.disk();

    @Test
    void aCopyNamedByDateIsNotTakenForTheNewestSnapshot() throws IOException {
        snapshot(5, Compression.NONE);
        snapshot(7, Compression.GZ);
        snapshot(9, Compression.NONE);
        copy("snapshot.5", "snapshot.20261221");
        copy("snapshot.7.gz", "snapshot.20261222.gz");
        assertThat(recover().statistics().snapshot()).isEqualTo("snapshot.9");
        assertThat(SnapshotFile.strays(disk, FILES)).containsExactly("snapshot.20261221");
        assertThat(disk.list(FILES)).hasSize(5);
        assertThatThrownBy(() -> SnapshotReader.facts(disk, SnapshotFile.named(FILES, "snapshot.20261222.gz")))
                .as("a backup does not start from the copy either")
                .hasMessageContaining("a copy of the state at 0x7");
    }

    @Test
    void aLogIsNotReadTwice() throws Exception {
        Records.write(disk, Records.small(), 1, 2, 3);
        Records.write(disk, Records.small(), 4, 5);
        copy("log.1", "log.20261221");
        copy("log.4", "log.2");
        assertThat(Records.recover(disk, 0)).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(LogFile.list(disk, FILES)).extracting(LogFile::zxid).containsExactly(1L, 4L);
        assertThat(LogFile.strays(disk, FILES)).containsExactly("log.2", "log.20261221");
    }

    @Test
    void aPurgeNeitherDeletesNorCountsCopies() throws IOException {
        long epoch = 0x100000000L;
        for (int i = 1; i <= 4; i++) {
            snapshot(epoch + 10L * i, Compression.NONE);
            Records.write(disk, Records.small(), epoch + 10L * i + 1);
        }
        for (String date : new String[] {"20261219", "20261220", "20261221", "220261219", "220261220", "220261221"}) {
            copy("snapshot.10000001e", "snapshot." + date);
            copy("log.10000001f", "log." + date);
        }
        assertThat(new Retention(disk, FILES, FILES).purge(3))
                .extracting(file -> file.getFileName().toString())
                .containsExactly("snapshot.10000000a");
        Records.write(disk, Records.small(), epoch + 52);
        snapshot(epoch + 60, Compression.NONE);
        assertThat(new Retention(disk, FILES, FILES).purge(3))
                .extracting(file -> file.getFileName().toString())
                .containsExactly("snapshot.100000014", "log.10000000b");
    }

    @Test
    void aPurgeKeepsCompressedCopies() throws IOException {
        snapshot(7, Compression.GZ);
        snapshot(0x100000001L, Compression.SNAPPY);
        for (int i = 2; i <= 5; i++) {
            snapshot(0x100000000L + i, Compression.GZ);
        }
        copy("snapshot.7.gz", "snapshot.20261220.gz");
        copy("snapshot.100000001.snappy", "snapshot.20261221.snappy");
        copy("snapshot.100000002.gz", "snapshot.20261222.gz");

        assertThat(new Retention(disk, FILES, FILES).purge(3))
                .extracting(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("snapshot.7.gz", "snapshot.100000001.snappy", "snapshot.100000002.gz");
    }

    @Test
    void compressedCopiesStayWhenALeaderTruncatesOrReplacesTheHistory() throws IOException {
        snapshot(5, Compression.GZ);
        snapshot(7, Compression.GZ);
        copy("snapshot.7.gz", "snapshot.20261222.gz");
        HistoryFiles history = new HistoryFiles(disk, FILES, FILES, false);

        assertThat(history.truncate(5)).isTrue();
        assertThat(recover().lastZxid()).isEqualTo(5);
        try (TreeCapture received = Tree.empty(1).capture()) {
            history.replace(received, null, new SnapshotOptions(Compression.NONE, true, true), () -> {});
        }

        assertThat(disk.list(FILES)).containsExactlyInAnyOrder("snapshot.0", "snapshot.20261222.gz");
    }

    @Test
    void aDirectoryNamedLikeASnapshotOrLogIsIgnored() throws IOException {
        snapshot(5, Compression.NONE);
        disk.createDirectories(FILES.resolve("snapshot.20261221"));
        disk.createDirectories(FILES.resolve("log.20261221"));
        assertThat(recover().lastZxid()).isEqualTo(5);
    }

    @Test
    void aCopyAsTheOnlySnapshotIsRefusedWithItsOriginalName() throws IOException {
        snapshot(5, Compression.NONE);
        disk.rename(FILES.resolve("snapshot.5"), FILES.resolve("snapshot.20261221"));
        assertThatThrownBy(this::recover)
                .isInstanceOf(DamagedData.class)
                .hasMessageContaining("snapshot.20261221 (not a valid snapshot file name)")
                .hasMessageContaining("as snapshot.5.");
    }

    private RecoveredState recover() throws IOException {
        return new Recovery(disk, FILES, FILES, RecoveryOptions.defaults(1)).run();
    }

    private void snapshot(long zxid, Compression compression) throws IOException {
        Tree tree = Tree.empty(1);
        tree.lastZxid(zxid);
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(disk, FILES, new SnapshotOptions(compression, true, true)).write(capture);
        }
    }

    private void copy(String from, String to) throws IOException {
        try (DiskFile source = disk.read(FILES.resolve(from));
                DiskFile target = disk.create(FILES.resolve(to))) {
            ByteBuffer bytes = ByteBuffer.allocate((int) source.size());
            while (bytes.hasRemaining() && source.read(bytes.position(), bytes) > 0) {}
            target.write(0, bytes.flip());
        }
    }
}
