package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.io.UnusableDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    @TempDir
    private Path folder;

    @Test
    void aFileSystemWithoutLocksIsTolerated() throws IOException {
        DataDirs directories = new DataDirs(folder, folder);
        for (int start = 0; start < 2; start++) {
            try (DirectoryLock lock = DirectoryLock.acquire(directories, file -> {
                throw new IOException("No locks available");
            })) {
                assertThat(Files.readString(folder.resolve(DirectoryLock.NAME)))
                        .startsWith(Long.toString(ProcessHandle.current().pid()));
                assertThat(lock.allDataAreOurs()).isTrue();
            }
        }
    }

    @Test
    void theWindowsLockLeavesTheTextFreeAndConflictsWithEarlierReleases() throws IOException {
        try (FileChannel file =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(DirectoryLock.locking(true).tryLock(file)).isTrue();
            assertThatThrownBy(file::tryLock).isInstanceOf(OverlappingFileLockException.class);
            assertThat(file.tryLock(0, 1 << 20, false)).isNotNull();
        }
    }

    @Test
    void theProbeNeedsBothALiveProcessAndALock() throws IOException {
        String self = Long.toString(ProcessHandle.current().pid());
        DirectoryLock lock = DirectoryLock.acquire(new DataDirs(folder, folder));
        try (FileChannel file = FileChannel.open(folder.resolve(DirectoryLock.NAME))) {
            try (lock) {
                assertThat(DirectoryLock.probe(self, file)).isTrue();
                assertThat(DirectoryLock.probe("999999999", file)).isFalse();
            }
            assertThat(DirectoryLock.probe(self, file)).isFalse();
        }
    }

    @Test
    void aLockHeldByAnotherProcessRefusesTheStart() {
        assertThatThrownBy(() -> DirectoryLock.acquire(new DataDirs(folder, folder), file -> false))
                .isInstanceOf(UnusableDirectory.class)
                .hasMessageContaining("is in use by another server");
    }

    @Test
    void aLockFileThatCannotBeOpenedIsNamedAndLeavesNothingLocked() throws IOException {
        DataDirs directories = new DataDirs(folder, folder.resolve("logs"));
        Path obstacle = Files.createDirectories(directories.logs().resolve(DirectoryLock.NAME));

        assertThatThrownBy(() -> DirectoryLock.acquire(directories))
                .isInstanceOf(UnusableDirectory.class)
                .hasMessageContainingAll("Cannot lock", DirectoryLock.NAME);
        assertThatThrownBy(() -> DirectoryLock.check(directories)).hasMessageStartingWith("Cannot lock");

        Files.delete(obstacle);
        DirectoryLock.acquire(directories).close();
    }
}
