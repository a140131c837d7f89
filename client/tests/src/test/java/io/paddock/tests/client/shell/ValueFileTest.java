package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.common.Acl;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --file} of {@code create}, {@code set} and {@code get}. */
@Tag("long")
class ValueFileTest {

    @TempDir
    Path directory;

    @Test
    void theBytesStayExactlyTheSame() throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);
        Path in = Files.write(directory.resolve("value"), bytes);
        Path out = directory.resolve("copy");
        Path kept = Files.writeString(directory.resolve("kept"), "mine");
        try (TestServer server = TestServer.start(new TestSetup().realTime());
                Client client = Client.open(server.connectString())) {
            List<String> lines = List.of(
                    "create /a --file " + in + " world:anyone:r",
                    "create /b old",
                    "create /c old",
                    "set -v 0 /b --file " + in,
                    "get /b --file " + out,
                    "get /b --file " + kept,
                    "set /c text --file " + in,
                    "set /c --file " + directory.resolve("missing"),
                    "set /c --file -");
            assertThat(ShellKind.PADDOCK
                            .run(directory, lines, "-q", "-server", server.connectString())
                            .err()
                            .lines())
                    .satisfiesExactly(
                            exists -> assertThat(exists).contains("already exists"),
                            both -> assertThat(both).contains("cannot be combined"),
                            missing -> assertThat(missing).contains("no such file"),
                            commands -> assertThat(commands).contains("carries the shell's commands"));
            assertThat(client.blocking().getData("/a").data()).isEqualTo(bytes);
            assertThat(client.blocking().getAcl("/a").acl()).isEqualTo(Acl.READ_ONLY);
            assertThat(client.blocking().getData("/c").text()).isEqualTo("old");
            assertThat(out).hasBinaryContent(bytes);
            assertThat(kept).hasContent("mine");

            for (String command : List.of("set", "get")) {
                List<String> arguments = new ArrayList<>(ShellKind.PADDOCK.command());
                arguments.addAll(List.of("-server", server.connectString(), command, "/c", "--file", "-"));
                Process shell = Program.of(arguments)
                        .builder()
                        .redirectInput(in.toFile())
                        .redirectOutput(kept.toFile())
                        .start();
                assertThat(shell.waitFor()).isZero();
            }
            assertThat(kept).hasBinaryContent(bytes);
        }
    }
}
