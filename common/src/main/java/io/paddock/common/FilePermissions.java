package io.paddock.common;

import java.io.IOException;
import java.io.InputStream;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Gives a new file the permissions of an existing file. Not public API. */
public final class FilePermissions {

    private static final Path SETFACL = Path.of("/usr/bin/setfacl");

    private FilePermissions() {}

    /**
     * Creates and opens an empty file with the same mode and ACL as the existing file {@code model}. The new file also gets the same owner
     * and group if this user may assign them. This briefly needs disk space for a full copy of {@code model}.
     */
    public static FileChannel createLike(Path model, Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return createPosix(model, file);
        }
        AclFileAttributeView view = Files.getFileAttributeView(model, AclFileAttributeView.class);
        List<AclEntry> acl = view == null ? List.of() : view.getAcl();
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                acl.isEmpty() ? PrivateFiles.fileAttributes(file) : new FileAttribute<?>[] {new WindowsAcl(acl)});
    }

    /**
     * Creates the file by copying {@code model}, because Java has no API for POSIX ACLs but preserves them in a copy. The copy is made in a
     * private directory, so that no other user can open it before it has the right group and ACL.
     */
    private static FileChannel createPosix(Path model, Path file) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
        Path directory = Files.createTempDirectory(
                file.toAbsolutePath().getParent(), ".paddock-", PrivateFiles.directoryAttributes(file));
        Path copy = directory.resolve(file.getFileName());
        FileChannel channel = null;
        try {
            if (groupHasMoreThanOthers(wanted)) {
                removeDefaultAcl(directory);
            }
            copy(model, copy);
            PosixFileAttributeView view =
                    Files.getFileAttributeView(copy, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            if (!Files.isWritable(copy)) {
                view.setPermissions(PosixFilePermissions.fromString("rw-------"));
            }
            channel = openEmpty(copy);
            assign(wanted, view);
            BusyFiles.move(copy, file);
            BusyFiles.delete(directory);
            return channel;
        } catch (IOException e) {
            if (channel != null) {
                channel.close();
            }
            BusyFiles.deleteIfExists(copy);
            BusyFiles.deleteIfExists(directory);
            throw e;
        }
    }

    /**
     * True if the group has a read or write permission that other users lack. Only then can an inherited ACL entry grant extra access,
     * because the group bits limit every named entry.
     */
    private static boolean groupHasMoreThanOthers(PosixFileAttributes attributes) {
        return PosixFilePermissions.toString(attributes.permissions()).matches("...r..-..|....w..-.");
    }

    /**
     * Runs {@code setfacl}, because Java cannot remove a default ACL. The copy of a file without an ACL would otherwise inherit the default
     * ACL.
     */
    private static void removeDefaultAcl(Path directory) {
        if (!Files.isExecutable(SETFACL)) {
            return;
        }
        ProcessBuilder setfacl =
                new ProcessBuilder(SETFACL.toString(), "-k", directory.toString()).redirectErrorStream(true);
        try (InputStream output = setfacl.start().getInputStream()) {
            // Waits for setfacl to exit. It fails on a file system without ACLs, where nothing is inherited.
            output.readAllBytes();
        } catch (IOException cannotStart) {
            // A server that is not allowed to start programs must still be able to save its membership.
        }
    }

    private static void copy(Path model, Path copy) throws IOException {
        try {
            Files.copy(model, copy, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            // The model may be unreadable, and SMB mounts refuse to set a file's times. The mode can still be kept.
            BusyFiles.deleteIfExists(copy);
            PrivateFiles.createFile(copy);
        }
    }

    private static FileChannel openEmpty(Path file) throws IOException {
        return FileChannel.open(
                file,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING,
                LinkOption.NOFOLLOW_LINKS);
    }

    private static void assign(PosixFileAttributes wanted, PosixFileAttributeView file) throws IOException {
        try {
            file.setGroup(wanted.group());
            file.setOwner(wanted.owner());
        } catch (FileSystemException notPermitted) {
            // Only root can change a file's owner. A server must still be able to replace root's zoo.cfg.
        }
        if (!wanted.permissions().equals(file.readAttributes().permissions())) { // Some mounts refuse every chmod.
            file.setPermissions(wanted.permissions());
        }
    }
}
