package io.paddock.server.runtime.monitoring;

import io.paddock.common.BusyFiles;
import io.paddock.server.admin.key.AdminKey;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of a running server's {@link AdminKey}. The thread that assembles the server writes and deletes it while the data directory is
 * locked, so a second server with the same directory cannot replace it.
 */
record AdminKeyFile(Path file) {

    private static final Logger LOG = LoggerFactory.getLogger(AdminKeyFile.class);

    /** A failure does not stop the server, because clients do not need the key. */
    void write(AdminKey key) {
        try {
            key.write(file);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write {}: {}. Commands such as paddock history and paddock drain need a super user until a"
                            + " start can write that file",
                    file,
                    e.toString());
        }
    }

    void delete() {
        try {
            BusyFiles.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("Cannot delete {}; no server accepts its key any more", file, e);
        }
    }
}
