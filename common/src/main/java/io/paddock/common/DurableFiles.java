package io.paddock.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces files so that a crash leaves either the old or the new content. The change is on disk when a method returns. Not public API. */
public final class DurableFiles {

    /** The number of symbolic links that Linux follows in one path. */
    private static final int LINKS_MAX = 40;

    private DurableFiles() {}

    /**
     * Creates or replaces a file. Only one caller at a time may write a given file. The file keeps its mode and ACL. It also keeps its
     * owner and group if this user may assign them.
     *
     * <p>If the file is a symbolic link, its target is replaced. If the target's directory is read-only, as in a mounted ConfigMap, the
     * link itself is replaced.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, file);
    }

    /** Like {@link #replace(Path, byte[])}, but the file gets the permissions of {@code model} if that file exists. */
    public static void replace(Path file, byte[] content, Path model) throws IOException {
        Path target = replacedFile(file);
        Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        BusyFiles.deleteIfExists(temporary); // A temporary file left by a crash may be read-only.
        try {
            try (FileChannel out = Files.exists(model)
                    ? FilePermissions.createLike(model, temporary)
                    : FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            rename(temporary, target);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
    }

    /** Renames a file to its final name in the same directory. The caller must have fsynced the content. */
    public static void rename(Path temporary, Path file) throws IOException {
        BusyFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Path directory = file.toAbsolutePath().getParent();
        try {
            syncDirectory(directory);
        } catch (IOException e) {
            if (!isUnsupported(e)) {
                throw new IOException(
                        "Cannot fsync " + directory + ", so a power failure may undo the change of "
                                + file.getFileName() + ". Check the disk and the directory's permissions: " + e,
                        e);
            }
        }
    }

    /** Does nothing on Windows, which cannot open a directory. */
    public static void syncDirectory(Path directory) throws IOException {
        if (!Platform.WINDOWS) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Whether {@link #syncDirectory} has failed only because the file system has no such operation. */
    public static boolean isUnsupported(IOException failure) {
        return Unsupported.is(failure);
    }

    /** Returns the path that {@link #replace} writes. It differs from {@code file} if that is a symbolic link. */
    public static Path replacedFile(Path file) throws IOException {
        Path target = file.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == LINKS_MAX) {
                throw new IOException(file + " leads to a loop of symbolic links. Correct the link.");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return Files.isWritable(target.getParent()) ? target : file;
    }
}
