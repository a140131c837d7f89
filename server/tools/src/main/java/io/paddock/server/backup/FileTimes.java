package io.paddock.server.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * Determines when a file was last written or moved to its path. Tests replace the implementation, because a program cannot set a file's
 * ctime.
 */
interface FileTimes {

    /** Returns a time in ms since which the file has not been written, moved or replaced. */
    long inPlaceSinceMs(Path file) throws IOException;

    /**
     * Uses the later of mtime and ctime, or of mtime and creation time on Windows. A move, {@code cp -p} and {@code rsync -a} keep the
     * mtime, but update the ctime, as do chmod and chown.
     */
    static long ofFileSystem(Path file) throws IOException {
        boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        FileTime changed = (FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "creationTime");
        return Math.max(changed.toMillis(), Files.getLastModifiedTime(file).toMillis());
    }
}
