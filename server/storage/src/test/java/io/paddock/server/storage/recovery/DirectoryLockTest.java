package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.io.UnusableDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    @TempDir
    private Path folder;

    @Test
    void aFileSystemWithoutLocksIsLivedWith() throws IOException {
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
    void aLockThatAnotherProcessHasStillKeepsThisOneOut() {
        assertThatThrownBy(() -> DirectoryLock.acquire(new DataDirs(folder, folder), file -> false))
                .isInstanceOf(UnusableDirectory.class)
                .hasMessageContaining("is in use by another server");
    }
}
