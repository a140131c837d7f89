package io.paddock.server.storage;

import io.paddock.common.BusyFiles;
import io.paddock.common.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a file that this process can read but not write with a writable copy. A server that ran as another user leaves such files.
 * ZooKeeper can start with them, because it does not modify an old log at startup. Paddock needs the copy, because {@code LogRepair} does.
 */
final class WritableCopy {

    private static final Logger LOG = LoggerFactory.getLogger(WritableCopy.class);

    /**
     * The temporary name, which no server mistakes for a data file. After a crash, the next start makes the same copy again and overwrites
     * the leftover file.
     */
    private static final String TEMPORARY_NAME = "paddock.copy";

    private WritableCopy() {}

    /** Replaces the file atomically, so that it has its full content after a crash at any point. */
    static synchronized void replace(Path file, String reason) throws IOException {
        Path temporary = file.resolveSibling(TEMPORARY_NAME);
        try {
            // The copy keeps the mode, so it is no more readable than the original.
            Files.copy(file, temporary, StandardCopyOption.REPLACE_EXISTING);
            if (!temporary.toFile().setWritable(true)) {
                throw new IOException(file + " is read-only, and its copy cannot be made writable");
            }
            try (FileChannel copy = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                copy.force(true);
            }
            DurableFiles.rename(temporary, file);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
        LOG.info("Replaced {} with a writable copy, because {}", file, reason);
    }
}
