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
     * Creates or replaces a file, which must have one writer at a time. The file keeps its mode and ACL, and its owner and group as far as this user may
     * assign them. A symbolic link stays and its target is replaced, unless the target's directory is read-only, as a mounted ConfigMap is.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, file);
    }

    /** Like {@link #replace(Path, byte[])}, but the file gets the permissions of {@code model} if that file exists. */
    public static void replace(Path file, byte[] content, Path model) throws IOException {
        Path target = replacedFile(file);
        Path draft = target.resolveSibling(target.getFileName() + ".tmp");
        BusyFiles.deleteIfExists(draft); // A temporary file left by a crash may be read-only.
        try {
            try (FileChannel out = Files.exists(model)
                    ? FilePermissions.createLike(model, draft)
                    : FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            rename(draft, target);
        } finally {
            BusyFiles.deleteIfExists(draft);
        }
    }

    /** Renames a file to its final name in the same directory. The caller must have fsynced the content. */
    public static void rename(Path draft, Path file) throws IOException {
        BusyFiles.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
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
