package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    private static final byte[] NEW = "new".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    @Test
    void aReplacedFileKeepsItsLinkItsOwnerAndItsMode() throws IOException {
        Path file = Files.writeString(
                Files.createDirectory(directory.resolve("etc")).resolve("zoo.cfg"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        if (System.getProperty("user.name").equals("root")) {
            Files.setAttribute(file, "unix:uid", 1234);
            Files.setAttribute(file, "unix:gid", 1235);
        }
        Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");
        Path link = Files.createSymbolicLink(directory.resolve("zoo.cfg"), Path.of("etc/zoo.cfg"));
        Path leftover = Files.writeString(file.resolveSibling("zoo.cfg.tmp"), "of a crash");
        try (var reader = Files.newInputStream(file)) {
            DurableFiles.replace(link, NEW);
            assertThat(reader).as("the old file is not overwritten").hasContent("old");
        }
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new");
        assertThat(leftover).doesNotExist();
        assertThat(Files.readAttributes(file, "unix:uid,gid,mode")).isEqualTo(before);
    }

    @Test
    void aReplacedFileKeepsItsPosixAcl() throws Exception {
        Path file = Files.writeString(directory.resolve("zoo.cfg"), "the old text");
        assumeTrue(
                shell("setfacl --set u::r,u:$(id -u):rw,g::-,o::- zoo.cfg").isEmpty(), "needs setfacl and POSIX ACLs");
        String before = shell("getfacl zoo.cfg");
        DurableFiles.replace(file, NEW);
        assertThat(file).hasContent("new");
        assertThat(shell("getfacl zoo.cfg")).contains("group::---", "mask::rw-").isEqualTo(before);
        assertThat(directory.toFile().list()).containsExactly("zoo.cfg");
    }

    @Test
    void theDefaultAclOfItsDirectoryDoesNotOpenAReplacedFile() throws IOException {
        Path file = Files.writeString(directory.resolve("zoo.cfg"), "a password");
        assumeTrue(
                shell("chmod 640 zoo.cfg && /usr/bin/setfacl -dm u:$(id -u):r .")
                        .isEmpty(),
                "needs setfacl and POSIX ACLs");
        String before = shell("getfacl . zoo.cfg");
        DurableFiles.replace(file, NEW);
        assertThat(shell("getfacl . zoo.cfg")).isEqualTo(before);
    }

    private String shell(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aLoopOfLinksIsAnError() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("a"), Path.of("a"));
        assertThatThrownBy(() -> DurableFiles.replace(link, NEW)).hasMessageContaining("loop");
    }

    @Test
    void aFailedDirectoryFsyncIsAnError() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("-wx------"));
        try {
            assumeFalse(Files.isReadable(directory), "root can open every directory");
            assertThatThrownBy(() -> DurableFiles.replace(directory.resolve("myid"), NEW))
                    .hasMessageContaining("Cannot fsync " + directory);
        } finally {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }
}
