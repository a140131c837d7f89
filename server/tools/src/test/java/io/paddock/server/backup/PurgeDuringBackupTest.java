package io.paddock.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PurgeDuringBackupTest {

    @Test
    void aBackupGetsTheLogsThatTheServerPurgesWhileTheSnapshotIsCopied(@TempDir Path folder) throws Exception {
        History server = new History(folder.resolve("server")).create(5);
        server.snapshot();
        for (int file = 0; file < 4; file++) {
            server.create(5).roll();
        }
        FileTimes purging = snapshot -> {
            deleteLogs(server);
            return History.START_MS;
        };

        BackupFolder backups = new BackupFolder(Files.createDirectory(folder.resolve("backups")));
        BackupWriter.BackupResult taken = new BackupWriter(
                        backups, server.directories, server.zxid(), 0, CopyThrottle.NONE, purging, new Progress(null))
                .run(false);

        assertThat(taken.transactions()).isEqualTo(20);
        assertThat(taken.backup().manifest().last().zxid()).isEqualTo(server.zxid());
    }

    private static void deleteLogs(History server) throws IOException {
        for (LogFile log : LogFile.list(new FileDisk(), server.directories.logs())) {
            Files.delete(log.path());
        }
    }
}
