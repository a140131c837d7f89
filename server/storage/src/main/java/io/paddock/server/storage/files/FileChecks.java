package io.paddock.server.storage.files;

import io.paddock.common.DurableFiles;
import io.paddock.common.Platform;
import io.paddock.server.storage.recovery.DataDirs;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Checks in advance whether a file can be changed. Call these methods before a command's first change, because their error messages say that
 * no file was changed.
 */
public final class FileChecks {

    private static final int STICKY = 01000;

    private FileChecks() {}

    /** Requires that this user can create, rename and fsync files in the directory, which may not exist yet. */
    public static void requireWritableDirectory(Path directory) throws IOException {
        Path existing = DataDirs.nearestExisting(directory);
        if (!Files.isDirectory(existing)) {
            throw refusal(existing, "it is not a directory", "Correct the path");
        } else if (!DataDirs.isWritableOrCreatable(directory)
                || (Files.exists(directory) && !Files.isReadable(directory))) {
            throw refusal(
                    existing,
                    "this user may not read and write it",
                    "Run the command as the server's user, and make the directory writable for that user");
        }
    }

    /** Requires that {@link FileChanges} can create or replace the file. */
    public static void requireReplaceable(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw refusal(file, "it is a directory", "Move it away");
        } else if (!MountedFile.isMountPoint(file)) {
            requireRemovable(DurableFiles.replacedFile(file));
        } else if (!Files.isWritable(file)) {
            throw refusal(
                    file,
                    "it is a mounted file that this user may not write",
                    "Mount it read-write, and make it writable for the server's user");
        }
    }

    /** Requires that this user can delete or rename the file, link or directory. */
    public static void requireRemovable(Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        requireWritableDirectory(directory);
        if (!Platform.LINUX || !Files.exists(path, LinkOption.NOFOLLOW_LINKS) || Files.isSymbolicLink(path)) {
            return;
        } else if (MountedFile.isMountPoint(path)) {
            throw refusal(path, "it is a mount point", "Mount its directory instead");
        } else if (isProtectedByStickyBit(path, directory)) {
            throw refusal(
                    path,
                    "it belongs to another user, and its directory has the sticky bit",
                    "Make the server's user its owner");
        }
        try {
            path.getFileSystem().provider().checkAccess(path, AccessMode.WRITE);
        } catch (AccessDeniedException readOnlyMode) {
            // A read-only file can still be renamed or deleted.
        } catch (FileSystemException e) {
            throw refusal(path, e.getReason(), "Check with lsattr whether it is immutable");
        }
    }

    /** Returns the file and the cause of a failure. Some exceptions have only the file name as their message. */
    public static String describe(IOException failure) {
        if (failure instanceof FileSystemException e && e.getReason() == null) {
            return e instanceof AccessDeniedException ? e.getMessage() + ": Permission denied" : e.toString();
        }
        return failure.getMessage() == null
                ? failure.toString()
                : failure.getMessage().replaceFirst("\\.$", "");
    }

    private static boolean isProtectedByStickyBit(Path path, Path directory) throws IOException {
        Path process = Path.of("/proc/self");
        if (((Integer) Files.getAttribute(directory, "unix:mode") & STICKY) == 0 || !Files.exists(process)) {
            return false;
        }
        int user = owner(process);
        return user != 0 && user != owner(path) && user != owner(directory);
    }

    private static int owner(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid");
    }

    private static ChangeFailure refusal(Path path, String reason, String advice) {
        return new ChangeFailure(
                "Cannot change " + path + ": " + reason + ". " + advice + ". No file was changed.", null);
    }
}
