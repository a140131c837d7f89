package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeededFilesTest {

    @TempDir
    Path root;

    /** A loop of symbolic links stands for any error other than a missing file, such as a stale NFS handle. */
    @Test
    void aFileThatCannotBeCheckedHasNotVanished() throws IOException {
        Path directory = Files.createDirectory(root.resolve("version-2"));
        SnapshotSchedule.Options options = new SnapshotSchedule.Options(100_000, 0, false, false, true, 1 << 20, 0);
        NeededFiles needed = new NeededFiles(
                new FileDisk(),
                new DataDirs(directory, directory),
                new SnapshotSchedule(options, new Random(1), () -> true));
        Files.createFile(directory.resolve("log.1"));
        needed.onLogOpened(LogFile.list(new FileDisk(), directory).get(0));
        assertThat(needed.mayBeIncomplete()).isFalse();

        Files.move(directory, root.resolve("elsewhere"));
        Files.createSymbolicLink(directory, directory);
        assertThat(needed.mayBeIncomplete()).isFalse();

        Files.delete(directory);
        assertThat(needed.mayBeIncomplete()).isTrue();
    }
}
