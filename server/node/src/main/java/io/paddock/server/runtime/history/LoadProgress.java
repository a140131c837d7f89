package io.paddock.server.runtime.history;

import io.paddock.common.BusyFiles;
import io.paddock.server.space.SizeText;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the progress of a long start, in the log and in a file. The client port opens only after the data has loaded, so
 * {@code zkServer.sh}, {@code paddock status} and the container's probe read that file instead. The file has one line: the process id, a
 * space, and the message. A short start writes nothing.
 *
 * <p>Thread-safe.
 */
final class LoadProgress implements ObservedDisk.Observer, AutoCloseable {

    static final String FILE_NAME = "paddock.loading";
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(LoadProgress.class);

    private final Disk disk;
    private final Path file;
    private final Path temporaryFile;
    private final LongSupplier clockNanos;
    private final long startNanos;
    private long reportedNanos;

    /** The caller holds the lock on {@code dataDir}, so an existing file was left by a server that was killed. */
    LoadProgress(Disk disk, Path dataDir, LongSupplier clockNanos) {
        this.disk = disk;
        this.file = dataDir.resolve(FILE_NAME);
        this.temporaryFile = dataDir.resolve(FILE_NAME + ".tmp");
        this.clockNanos = clockNanos;
        this.startNanos = clockNanos.getAsLong();
        this.reportedNanos = startNanos;
        removeFiles();
    }

    @Override
    public synchronized void onRead(Path path, long position, long sizeBytes) {
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos - reportedNanos < INTERVAL_NANOS || sizeBytes == 0) {
            return;
        }
        reportedNanos = nowNanos;
        String message = "Loading " + path.getFileName() + remainingLogsText(path) + ": "
                + SizeText.usage(position, sizeBytes) + " after "
                + TimeUnit.NANOSECONDS.toSeconds(nowNanos - startNanos) + " s";
        LOG.info("{}", message);
        if (!disk.isPrivate()) {
            publish(message);
        }
    }

    private String remainingLogsText(Path path) {
        String name = path.getFileName().toString();
        if (!LogFile.isNamed(name)) {
            return "";
        }
        try {
            long later = LogFile.list(disk, path.getParent()).stream()
                    .dropWhile(log -> !log.path().equals(path))
                    .skip(1)
                    .count();
            return " (" + later + " more to replay)";
        } catch (IOException e) {
            return ""; // The recovery reports a directory that it cannot list.
        }
    }

    private void publish(String message) {
        try {
            Files.writeString(temporaryFile, ProcessHandle.current().pid() + " " + message + "\n");
            Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.debug("Cannot write {}; the start continues", file, e);
        }
    }

    @Override
    public synchronized void close() {
        removeFiles();
    }

    private void removeFiles() {
        if (disk.isPrivate()) {
            return;
        }
        try {
            BusyFiles.deleteIfExists(temporaryFile);
            BusyFiles.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("Cannot delete {}; the start continues", file, e);
        }
    }
}
