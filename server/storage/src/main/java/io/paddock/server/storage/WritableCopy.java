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
 * Replaces a file that this process can read but not write with a writable copy. A server that ran as another user
 * leaves such files. ZooKeeper needs only a writable directory, because it does not rewrite an old log as
 * {@code LogRepair} does.
 */
final class WritableCopy {

    private static final Logger LOG = LoggerFactory.getLogger(WritableCopy.class);

    /** A name that no server takes for data. What a crash has left of it is replaced by the next start, which needs the same copy. */
    private static final String DRAFT = "paddock.copy";

    private WritableCopy() {}

    /** Whenever the machine stops, the name has all the bytes that it had. */
    static synchronized void replace(Path file) throws IOException {
        Path draft = file.resolveSibling(DRAFT);
        try {
            Files.copy(file, draft, StandardCopyOption.REPLACE_EXISTING); // Nobody may read it who could not before.
            if (!draft.toFile().setWritable(true)) {
                throw new IOException(file + " is read-only, and its copy cannot be made writable");
            }
            try (FileChannel copy = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                copy.force(true);
            }
            DurableFiles.rename(draft, file);
        } finally {
            BusyFiles.deleteIfExists(draft);
        }
        LOG.info("Replaced {} with a writable copy, because this user cannot write the original", file);
    }
}
