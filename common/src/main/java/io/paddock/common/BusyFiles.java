package io.paddock.common;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Renames and deletes files like {@link Files}. Windows refuses both while another program, such as a virus scanner, has the file open. On
 * Windows, each method therefore retries for 10 s, so an event loop must not call it. On other systems, it makes one attempt. Not public
 * API.
 */
public final class BusyFiles {
    private static final long LIMIT_MS = Platform.WINDOWS ? 10_000 : 0;
    private static final long PAUSE_MS = 50;

    interface Operation {
        void run() throws IOException;
    }

    private BusyFiles() {}

    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        retry(LIMIT_MS, () -> Files.move(from, to, options));
    }

    public static void delete(Path file) throws IOException {
        retry(LIMIT_MS, () -> Files.delete(file));
    }

    public static void deleteIfExists(Path file) throws IOException {
        retry(LIMIT_MS, () -> Files.deleteIfExists(file));
    }

    static void retry(long limitMs, Operation operation) throws IOException {
        for (long waitedMs = 0; ; waitedMs += PAUSE_MS) {
            try {
                operation.run();
                return;
            } catch (FileSystemException e) {
                if (limitMs == 0 || !mayBeBusy(e)) {
                    throw e;
                } else if (waitedMs >= limitMs) {
                    throw new IOException(
                            "Windows has refused for " + limitMs + " ms to rename or delete " + e.getMessage()
                                    + ". Close the program that has the file open, exclude the directory from virus"
                                    + " scans, and check that this user may change the file",
                            e);
                }
                pauseAfter(e);
            }
        }
    }

    /**
     * True if another program may have the file open. Windows reports an open rename target as "access denied". A sharing violation has no
     * exception subclass, and its message is localized.
     */
    private static boolean mayBeBusy(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }

    private static void pauseAfter(IOException failure) throws IOException {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
