package io.paddock.server.command.history;

import io.paddock.server.backup.BackupFiles;
import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.remote.MemberSearch;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.history.HistorySource;
import io.paddock.server.storage.history.SearchCache;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.recovery.DataDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that name files to read instead of a running server. Used by the main thread. */
final class SourceOptions {

    private static final String FILES = "version-2";

    @Option(names = "--dir", paramLabel = "DIR", description = "Read a dataDir or a backup folder, not the server.")
    Path directory;

    @Option(names = "--log-dir", paramLabel = "DIR", description = "The dataLogDir, if it is separate.")
    Path logDirectory;

    Source open(ServerOptions servers, Terminal terminal) throws IOException, InterruptedException {
        if (directory == null && logDirectory != null) {
            throw new UsageError("--log-dir needs --dir with the dataDir.");
        } else if (directory == null) {
            MemberSearch search = servers.search(terminal);
            try {
                return new ServerSource(search.findAdmin());
            } catch (IOException e) {
                throw ServerSource.withDirAdvice(e);
            }
        }
        Path snapshots = filesIn(directory);
        List<BackupFiles> backups = BackupFiles.newestFirst(directory);
        if (!backups.isEmpty()) {
            return new BackupSource(directory, backups, terminal.progress(), new SearchCache());
        }
        Path logs = logDirectory == null ? snapshots : filesIn(logDirectory);
        if (LogFile.list(new FileDisk(), logs).isEmpty()) {
            throw new IOException(logs + " holds no transaction log and no backup."
                    + (logDirectory == null
                            ? " If the server has a dataLogDir, name it with --log-dir."
                            : " Compare --log-dir with the dataLogDir in zoo.cfg."));
        }
        return new DirectorySource(
                new DataDirs(snapshots, logs), HistorySource.UNKNOWN, terminal.progress(), new SearchCache());
    }

    /** Returns the data directory, in which the server may have recorded its sessions in a journal. Null without {@code --dir}. */
    Path dataDir() {
        return directory != null && directory.endsWith(FILES) ? directory.resolve("..") : directory;
    }

    /** Returns the directory with the data files. Also accepts {@code version-2} itself, or any folder into which the files were copied. */
    private static Path filesIn(Path given) throws IOException {
        if (!Files.isDirectory(given)) {
            throw new IOException(given + " is not a directory.");
        }
        return Files.isDirectory(given.resolve(FILES)) ? given.resolve(FILES) : given;
    }
}
