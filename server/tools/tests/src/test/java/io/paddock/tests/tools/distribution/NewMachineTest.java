package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed;
import io.paddock.tests.tools.scripts.Installed.Configured;
import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supervisors, units and images on a machine where the directories for logs, data or PID files are missing. */
@Tag("long")
class NewMachineTest {

    @TempDir
    private Path folder;

    private Installed paddock;
    private Configured server;
    private Path logs;

    @BeforeEach
    void install() throws IOException {
        paddock = Installed.copyBelow(folder);
        server = paddock.configured("one");
        logs = paddock.base().resolve("new logs");
    }

    @AfterEach
    void endServers() throws IOException {
        paddock.close();
    }

    @Test
    void thePrintedCommandRunsAsItIs() throws Exception {
        Path pidFile = paddock.base().resolve("run/zk/zk.pid");
        Outcome printed = paddock.zkServer(
                Map.of("ZOO_LOG_DIR", logs.toString(), "ZOOPIDFILE", pidFile.toString(), "JVMFLAGS", "-Dmine=1"),
                "print-cmd",
                server.file().toString());
        assertThat(printed.out()).contains(" -Dmine=1 ");
        assertThat(server.data()).isDirectory();
        assertThat(pidFile.getParent()).isDirectory();
        serves(paddock.process(Map.of(), Bash.executable(), "-c", "exec " + printed.out()));
        assertThat(paddock.outFile(logs)).content().contains("Serving on port " + server.port());
    }

    @Test
    void startForegroundCreatesTheDirectoryForAGcLog() throws Exception {
        // Java splits the option at blanks as the shell does.
        Path own = paddock.base().resolve("gc");
        serves(paddock.process(
                Map.of("ZOO_LOG_DIR", own.toString(), "SERVER_JVMFLAGS", "-Xlog:gc:file=" + own + "/gc.log"),
                paddock.script("zkServer.sh"),
                "start-foreground",
                server.file().toString()));
        assertThat(own.resolve("gc.log")).exists();
    }

    @Test
    void versionAndStatusCreateTheDirectoryForAGcLog() throws IOException {
        for (String question : new String[] {"version", "status"}) {
            Path own = paddock.base().resolve("gc-" + question);
            Outcome asked = paddock.zkServer(
                    Map.of("ZOO_LOG_DIR", own.toString(), "JVMFLAGS", "-Xlog:gc:file=" + own + "/gc.log"),
                    question,
                    server.file().toString());
            assertThat(own.resolve("gc.log")).as(question).exists();
            assertThat(asked.out() + asked.err()).as(question).doesNotContain("Xlog");
        }
    }

    @Test
    void theDirectoryOfThePidFileIsCreated() throws IOException {
        Path pidFile = paddock.base().resolve("run/zookeeper/zk.pid");
        Map<String, String> environment = Map.of("ZOOPIDFILE", pidFile.toString());
        assertThat(paddock.zkServer(environment, "start", server.file().toString())
                        .out())
                .isEqualTo("Starting zookeeper ... STARTED\n");
        assertThat(pidFile).content().matches("\\d+");
        assertThat(paddock.zkServer(environment, "stop", server.file().toString())
                        .out())
                .isEqualTo("Stopping zookeeper ... STOPPED\n");
    }

    @Test
    void startForegroundNeedsNoWritableLogDirectory() throws Exception {
        Path file = Files.createFile(paddock.base().resolve("file"));
        serves(paddock.process(
                Map.of("ZOO_LOG_DIR", file.resolve("logs").toString(), "TMPDIR", "/nowhere"),
                paddock.script("zkServer.sh"),
                "start-foreground",
                server.file().toString()));
    }

    private void serves(ProcessBuilder command) throws Exception {
        Process process =
                command.redirectOutput(paddock.base().resolve("shown").toFile()).start();
        try {
            Eventually.eventually(
                    Duration.ofSeconds(60),
                    () -> assertThat(FourLetterWord.ask(server.port(), "srvr")).contains("Mode: standalone"));
        } finally {
            process.destroy();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
