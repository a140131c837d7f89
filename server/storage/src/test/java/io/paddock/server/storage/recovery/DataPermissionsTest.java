package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users cannot read the data that a server creates. The group keeps what the umask gives it. */
class DataPermissionsTest {

    @TempDir
    Path folder;

    @Test
    void newDirectoriesDenyOthers() throws IOException {
        String usual = mode(Files.createDirectory(folder.resolve("usual")));
        DataDirs directories = DataDirs.of(folder.resolve("a/data"), folder.resolve("log"));

        directories.prepare(true);

        assertThat(mode(directories.snapshots())).isEqualTo(withoutOthers(usual));
        assertThat(mode(directories.logs())).isEqualTo(withoutOthers(usual));
        assertThat(mode(folder.resolve("a"))).isEqualTo(usual);
    }

    @Test
    void anExistingDirectoryKeepsItsModeAndItsNewFilesDenyOthers() throws IOException {
        String usual = mode(Files.createFile(folder.resolve("usual")));
        DataDirs directories = DataDirs.of(folder, folder);
        Files.setPosixFilePermissions(
                Files.createDirectory(directories.logs()), PosixFilePermissions.fromString("rwxr-xr-x"));

        directories.prepare(true);
        new FileDisk().create(directories.logs().resolve("log.1")).close();

        assertThat(mode(directories.logs())).isEqualTo("rwxr-xr-x");
        assertThat(mode(directories.logs().resolve("log.1"))).isEqualTo(withoutOthers(usual));
    }

    @Test
    void aNewFileBelongsToTheOwnerOfItsDirectoryAlsoIfRootCreatesIt() throws IOException {
        if (Files.getAttribute(folder, "unix:uid").equals(0)) {
            Files.setAttribute(folder, "unix:uid", 65_534);
        }

        new FileDisk().create(folder.resolve("log.1")).close();

        assertThat(Files.getOwner(folder.resolve("log.1"))).isEqualTo(Files.getOwner(folder));
    }

    private static String withoutOthers(String mode) {
        return mode.substring(0, 6) + "---";
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
