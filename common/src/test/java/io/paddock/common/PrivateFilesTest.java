package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {

    @TempDir
    private Path folder;

    @Test
    void onlyTheOwnerCanReadNewFilesAndDirectories() throws IOException {
        Path directory = PrivateFiles.createDirectories(folder.resolve("a/b"));
        assertThat(mode(directory)).isEqualTo("rwx------");
        assertThat(mode(PrivateFiles.createFile(directory.resolve("c")))).isEqualTo("rw-------");
        assertThat(mode(directory.getParent())).isEqualTo(mode(Files.createDirectory(folder.resolve("default"))));
    }

    @Test
    void anExistingDirectoryKeepsItsMode() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
        assertThat(mode(PrivateFiles.createDirectories(folder))).isEqualTo("rwxr-x---");
    }

    @Test
    void aFileSystemWithoutPosixPermissionsWorks() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", "true"))) {
            Path file = PrivateFiles.createDirectories(zip.getPath("/a/b")).resolve("c");
            assertThat(PrivateFiles.fileAttributes(file)).isEmpty();
            assertThat(PrivateFiles.createFile(file)).isEmptyFile();
        }
    }

    @Test
    void aWindowsAclNamesOneUserAndOnlyADirectoryPassesItOn() {
        UserPrincipal user = () -> "ann";
        assertThat(WindowsAcl.onlyFor(user, false).value()).singleElement().satisfies(entry -> {
            assertThat(entry.principal()).isSameAs(user);
            assertThat(entry.flags()).isEmpty();
        });
        assertThat(WindowsAcl.onlyFor(user, true).value().get(0).flags())
                .containsOnly(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
