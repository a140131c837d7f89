package io.paddock.common;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates files and directories that only their owner can read, for znode data and secrets. The permissions are part of the
 * call that creates the file: another user could open it before a later {@code chmod}. A file system without POSIX permissions
 * applies its own defaults.
 */
public final class PrivateFiles {

    private PrivateFiles() {}

    /** Creates an empty file with mode 600. Throws {@link FileAlreadyExistsException} if the name is taken. */
    public static Path createFile(Path file) throws IOException {
        return Files.createFile(file, fileAttributes(file));
    }

    /** Returns the attributes for a call that creates and opens a private file in one step. */
    public static FileAttribute<?>[] fileAttributes(Path file) {
        return attributes(file, "rw-------");
    }

    /** Creates a directory with mode 700 unless it exists. Missing parents get the default mode. */
    public static Path createDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return Files.isDirectory(directory)
                ? directory
                : Files.createDirectories(directory, attributes(directory, "rwx------"));
    }

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        };
    }
}
