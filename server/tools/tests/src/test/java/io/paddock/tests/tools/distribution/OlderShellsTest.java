package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed;
import io.paddock.tests.tools.scripts.Installed.Configured;
import io.paddock.testsupport.Bash;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code sh zkServer.sh start}, where {@code sh} is bash in its POSIX mode (RHEL, macOS). */
@Tag("long")
class OlderShellsTest {

    @TempDir
    private Path folder;

    private Installed paddock;
    private Configured server;
    private Path sh;

    @BeforeEach
    void install() throws IOException {
        paddock = Installed.below(folder);
        server = paddock.configured("one", "admin.console.enabled=false");
        // Bash looks how it is called.
        sh = Files.createSymbolicLink(paddock.base().resolve("sh"), Bash.executable());
    }

    @AfterEach
    void endServers() throws IOException {
        paddock.close();
    }

    @Test
    void startStatusTheShellAndStopWorkUnderSh() throws IOException {
        String config = server.file().toString();
        assertThat(sh(Map.of(), "zkServer.sh", "start", config))
                .isEqualTo(new Outcome(0, "Starting zookeeper ... STARTED\n", server.preamble()));
        assertThat(sh(Map.of(), "zkServer.sh", "status", config).out()).endsWith("\nMode: standalone\n");
        assertThat(sh(Map.of(), "zkCli.sh", "-server", "127.0.0.1:" + server.port(), "ls", "/")
                        .out())
                .contains("[zookeeper]");
        assertThat(sh(Map.of(), "zkServer.sh", "stop", config).out()).isEqualTo("Stopping zookeeper ... STOPPED\n");
    }

    @Test
    void aFailureIsExplainedUnderSh() throws IOException {
        Path folderInItsPlace = Files.createDirectories(paddock.base().resolve("in its place"));
        Map<String, String> environment = Map.of("ZOOPIDFILE", folderInItsPlace.toString());
        assertThat(sh(environment, "zkServer.sh", "start", server.file().toString()))
                .isEqualTo(paddock.zkServer(environment, "start", server.file().toString()))
                .returns("Starting zookeeper ... FAILED TO WRITE PID\n", Outcome::out);

        Files.writeString(server.file(), Files.readString(server.file()) + "tickTime=soon\n");
        assertThat(sh(Map.of(), "zkServer.sh", "start", server.file().toString())
                        .err())
                .contains("zoo.cfg:6: For input string: \"soon\"");
    }

    /** That is dash on Debian, and bash elsewhere. */
    @Test
    void theShOfThisSystemRunsEveryScript() throws IOException {
        Path java = Files.createDirectories(paddock.base().resolve("java/bin")).resolve("java");
        // A tool's default heap follows the free memory, which changes between two runs.
        Files.writeString(java, "#!/bin/sh\necho \"$@\" | sed 's/-Xmx[0-9]*/-Xmx/'\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Map<String, String> environment =
                Map.of("JAVA_HOME", paddock.base().resolve("java").toString());
        for (Path script : scripts()) {
            if (!script.endsWith("zkEnv.sh")) {
                assertThat(paddock.run(environment, Path.of("/bin/sh"), "-u", script.toString(), "a b", "*"))
                        .as("%s", script)
                        .isEqualTo(paddock.run(environment, script, "a b", "*"));
            }
        }
    }

    @Test
    void optionsThatTheCallerExportsChangeNothing() throws IOException {
        Map<String, String> strict = Map.of("SHELLOPTS", "errexit:nounset", "USER", "", "HOME", "");
        String config = server.file().toString();
        assertThat(paddock.zkServer(strict, "start", config).out()).isEqualTo("Starting zookeeper ... STARTED\n");
        assertThat(FourLetterWord.ask(server.port(), "srvr")).contains("Mode: standalone");
        assertThat(paddock.zkServer(strict, "status", config).out()).endsWith("\nMode: standalone\n");
        assertThat(paddock.zkServer(strict, "stop", config).out()).isEqualTo("Stopping zookeeper ... STOPPED\n");
    }

    private List<Path> scripts() throws IOException {
        List<Path> scripts = FileTree.list(paddock.home().resolve("bin"), "*.sh");
        assertThat(scripts).isNotEmpty();
        return scripts;
    }

    private Outcome sh(Map<String, String> environment, String script, String... arguments) throws IOException {
        return paddock.run(
                environment,
                sh,
                Stream.concat(Stream.of(paddock.script(script).toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
