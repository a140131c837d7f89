package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history file of a shell on a pseudo-terminal. */
class HistoryFileTest {

    @TempDir
    private Path folder;

    @Test
    void aReadOnlyFileWithAPasswordGetsAWarning() throws IOException {
        assumeTrue(Conversation.hasTerminals(), "the program script makes the pseudo-terminal");
        Path file = Files.writeString(folder.resolve("history"), "addauth digest bob:sesame\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));

        try (ServerProcess server =
                        ServerSetup.of(Installation.paddock(), folder).start();
                Conversation shell = Conversation.openWithHistory(server.connectString(), file)) {
            assertThat(shell.await("(CONNECTED) 0] "))
                    .contains("Cannot remove passwords from the history file " + file, "Make the file writable")
                    .doesNotContain("sesame");
        }
    }

    @Test
    void aLinkSurvivesWhenItsFileIsShortened() throws IOException {
        assumeTrue(Conversation.hasTerminals(), "the program script makes the pseudo-terminal");
        Path file = Files.write(
                folder.resolve("history"),
                IntStream.range(0, 3_000).mapToObj(i -> "ls /" + i).toList());
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);

        try (ServerProcess server =
                        ServerSetup.of(Installation.paddock(), folder).start();
                Conversation shell = Conversation.openWithHistory(server.connectString(), link)) {
            shell.await("(CONNECTED) 0] ");
            shell.type("quit");
            shell.awaitExit();
        }

        assertThat(link).isSymbolicLink();
        assertThat(Files.readAllLines(file)).hasSizeLessThan(3_000).endsWith("quit");
    }

    @Test
    void theFileLosesOldPasswordsAndGetsNoNewOnes() throws IOException {
        assumeTrue(Conversation.hasTerminals(), "the program script makes the pseudo-terminal");
        Path home = Files.createDirectory(folder.resolve("home"));
        Path file = Files.writeString(home.resolve("history"), "addauth digest bob:old-sesame\nls /zookeeper\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));

        try (ServerProcess server =
                        ServerSetup.of(Installation.paddock(), folder).start();
                Conversation shell = Conversation.openWithHistory(server.connectString(), file)) {
            shell.await("(CONNECTED) 0] ");
            assertThat(file).hasContent("ls /zookeeper");
            shell.type("\u0010"); // Ctrl-P recalls the line that was kept.
            shell.await("[config, quota]");
            shell.await("(CONNECTED) 1] ");
            shell.type("addauth digest bob:sesame");
            shell.await("(CONNECTED) 2] ");
            shell.type("adauth token sesame");
            shell.await("(CONNECTED) 3] ");
            shell.type("\u001b[200~ls /\naddauth digest eve:sesame\u001b[201~"); // A paste.
            shell.await("(CONNECTED) 5] ");
            shell.type("quit");
            shell.awaitExit();
        }

        assertThat(file).hasContent("ls /zookeeper\nquit");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(home.toFile().list()).containsExactly("history");
    }
}
