package io.paddock.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Set;

/** Replaces files so that a crash leaves either the old or the new content. The change is on disk when a method returns. Not public API. */
public final class DurableFiles {

    /** Linux follows as many. */
    private static final int LINKS_MAX = 40;

    private DurableFiles() {}

    /**
     * Creates or replaces a file, which must have one writer at a time. The file keeps its mode or ACL, and its owner and group as far as this user may
     * assign them. A symbolic link stays and its target is replaced, unless the target's directory is read-only, as a mounted ConfigMap is.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        write(file, content, file);
    }

    /** Like {@link #replace}, with the content, the owner and the mode of the source. */
    public static void copy(Path source, Path file) throws IOException {
        write(file, Files.readAllBytes(source), source);
    }

    /** Gives a file its final name in the same directory. The caller has synced its content. */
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

    private static void write(Path file, byte[] content, Path model) throws IOException {
        Path target = followLinks(file.toAbsolutePath());
        Path draft = target.resolveSibling(target.getFileName() + ".tmp");
        boolean hasModel = Files.exists(model);
        BusyFiles.deleteIfExists(draft); // What a crash has left may be read-only.
        try {
            // The content may hold passwords, so the draft is private until it has its final mode.
            try (FileChannel out = FileChannel.open(
                    draft,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    hasModel ? draftAttributes(draft, model) : new FileAttribute<?>[0])) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                PosixFileAttributeView view =
                        Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                if (hasModel && view != null) {
                    assign(Files.readAttributes(model, PosixFileAttributes.class), view);
                }
                out.force(true);
            }
            rename(draft, target);
        } finally {
            BusyFiles.deleteIfExists(draft);
        }
    }

    private static FileAttribute<?>[] draftAttributes(Path draft, Path model) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(model, AclFileAttributeView.class);
        List<AclEntry> acl = view == null ? List.of() : view.getAcl();
        return acl.isEmpty() ? PrivateFiles.fileAttributes(draft) : new FileAttribute<?>[] {new WindowsAcl(acl)};
    }

    private static Path followLinks(Path file) throws IOException {
        Path target = file;
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == LINKS_MAX) {
                throw new IOException(file + " leads to a loop of symbolic links. Correct the link.");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return Files.isWritable(target.getParent()) ? target : file;
    }

    private static void assign(PosixFileAttributes wanted, PosixFileAttributeView draft) throws IOException {
        try {
            draft.setGroup(wanted.group());
            draft.setOwner(wanted.owner());
        } catch (FileSystemException notPermitted) {
            // Only root can give a file away. A server must still be able to replace root's zoo.cfg in its own
            // directory.
        }
        if (!wanted.permissions().equals(draft.readAttributes().permissions())) { // Some mounts refuse every chmod.
            draft.setPermissions(wanted.permissions());
        }
    }
}
