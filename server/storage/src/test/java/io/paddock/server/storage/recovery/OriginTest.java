package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock file records, across restarts, which product has written to a data directory. */
class OriginTest {

    @TempDir
    private Path folder;

    private Path files;

    @BeforeEach
    void makeDirectory() throws IOException {
        files = Files.createDirectories(folder.resolve("version-2"));
    }

    @Test
    void aDirectoryThatPaddockCreatedStaysMarkedAsItsOwn() throws IOException {
        assertThat(startWritingLogs(1, 0x1f)).isTrue();
        file("snapshot.1e");
        file("log.bak");
        assertThat(startWritingLogs(0x100000001L)).isTrue();
        assertThat(startWritingLogs()).isTrue();
    }

    @Test
    void aDirectoryWithFilesOfAnotherServerStaysShared() throws IOException {
        file("snapshot.0");
        assertThat(startWritingLogs(1)).isFalse();
        assertThat(startWritingLogs(2)).isFalse();
        Files.delete(files.resolve("snapshot.0"));
        Files.delete(files.resolve("log.1"));
        Files.delete(files.resolve("log.2"));
        assertThat(startWritingLogs(1)).as("after a fresh start").isTrue();
    }

    @Test
    void anUnknownNewerLogMarksTheDirectoryAsShared() throws IOException {
        assertThat(startWritingLogs(1, 9)).isTrue();
        file("log.c");
        assertThat(startWritingLogs(0x10)).isFalse();
        assertThat(startWritingLogs()).isFalse();
    }

    @Test
    void afterARestoreOfAnOlderStateTheMostRecentlyCreatedLogCounts() throws IOException {
        assertThat(startWritingLogs(1, 0x10)).isTrue();
        Files.delete(files.resolve("log.10"));
        assertThat(startWritingLogs(5)).isTrue();
        assertThat(startWritingLogs()).isTrue();
        file("log.7");
        assertThat(startWritingLogs()).isFalse();
    }

    @Test
    void aCopyWithoutItsLockFileCountsAsShared() throws IOException {
        assertThat(startWritingLogs(1)).isTrue();
        Files.delete(files.resolve(DirectoryLock.NAME));
        assertThat(startWritingLogs()).isFalse();
    }

    @Test
    void eitherOfTwoDirectoriesMayBeShared() throws IOException {
        Path logs = Files.createDirectories(folder.resolve("logs/version-2"));
        file("snapshot.0");
        for (int i = 0; i < 2; i++) {
            try (DirectoryLock lock = DirectoryLock.acquire(new DataDirs(files, logs))) {
                assertThat(lock.allDataAreOurs()).isFalse();
            }
        }
    }

    /** Former releases wrote nothing but the number of their process. */
    @Test
    void aDirectoryOfAnEarlierReleaseIsSharedOnlyIfALogHasZooKeepersPreallocation() throws IOException {
        file("snapshot.0");
        allocate("log.1", 1 << 20);
        Files.writeString(files.resolve(DirectoryLock.NAME), "4711");
        assertThat(startWritingLogs()).isTrue();
        allocate("log.5", 64 << 20);
        Files.writeString(files.resolve(DirectoryLock.NAME), "4711");
        assertThat(startWritingLogs()).isFalse();
    }

    /** One run of a server. Answers with what it found. */
    private boolean startWritingLogs(long... zxids) throws IOException {
        try (DirectoryLock lock = DirectoryLock.acquire(new DataDirs(files, files))) {
            for (long zxid : zxids) {
                lock.beforeLog(zxid);
                file("log." + Long.toHexString(zxid));
            }
            return lock.allDataAreOurs();
        }
    }

    private void file(String name) throws IOException {
        Files.writeString(files.resolve(name), "anything");
    }

    private void allocate(String name, long zeros) throws IOException {
        file(name);
        try (RandomAccessFile file = new RandomAccessFile(files.resolve(name).toFile(), "rw")) {
            file.setLength(file.length() + zeros);
        }
    }
}
