package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;

/** The JVM that {@code zkServer.sh} starts exits at the first OutOfMemoryError, even if some code catches the error. */
class OutOfMemoryTest extends WithOneServer {

    private static final int SURVIVED = 42;

    /** Runs inside the server's JVM as a Java agent. */
    public static final class HeapFiller {
        private HeapFiller() {}

        public static void premain(String options) {
            try {
                System.out.println(new byte[1 << 30].length);
            } catch (OutOfMemoryError e) {
                Runtime.getRuntime().halt(SURVIVED);
            }
        }
    }

    @Test
    void theServerExitsAsProcessOneAndItsHeapDumpIsPrivate() throws IOException {
        String isolated = "unshare --map-root-user --pid --kill-child ";
        assumeTrue(shell(Map.of(), isolated + "true").exitCode() == 0, "no process namespaces on this machine");
        Outcome outcome = shell(
                Map.of("SERVER_JVMFLAGS", "-javaagent:" + agent()),
                isolated + "'" + paddock.script("zkServer.sh") + "' start-foreground '" + server.file() + "'");
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(3);
        assertThat(outcome.out()).contains("Terminating due to java.lang.OutOfMemoryError");
        assertThat(PrivateDataTest.mode(paddock.base().resolve("java_pid1.hprof")))
                .isEqualTo("rw-------");
    }

    @Test
    void aServerThatFailsAtEveryStartLeavesOneHeapDumpAndOneCrashReport() throws IOException {
        Map<String, String> crashing = Map.of(
                "SERVER_JVMFLAGS",
                "-javaagent:" + agent() + " -XX:+CrashOnOutOfMemoryError -XX:-CreateCoredumpOnCrash");
        // The printed command also shows that no script has to clean up. Its kill would come before the crash.
        String command = paddock.zkServer(crashing, "print-cmd", server.file().toString())
                .out()
                .replace("=kill", "=true");
        paddock.run(Map.of(), Path.of("/usr/bin/env"), "bash", "-c", command.repeat(3));
        assertThat(FileTree.walk(paddock.base()).stream()
                        .filter(file -> file.toString().matches(".*(hprof|hs_err.*)")))
                .containsExactlyInAnyOrder(
                        paddock.base().resolve("java_pid.hprof"), paddock.home().resolve("logs/hs_err_pid.log"));
    }

    @Test
    void theOperatorsChoiceOfCrashFilesWins() throws IOException {
        String flags = "-XX:HeapDumpPath=/dumps -XX:ErrorFile=/dumps/%p -XX:+DumpReplayDataOnError";
        for (String chosen : List.of(flags, "@options")) {
            assertThat(paddock.zkServer(
                                    Map.of("JDK_JAVA_OPTIONS", chosen),
                                    "print-cmd",
                                    server.file().toString())
                            .out())
                    .contains("QuorumPeerMain")
                    .doesNotContain("HeapDumpPath", "ErrorFile", "Replay");
        }
    }

    private Outcome shell(Map<String, String> variables, String command) throws IOException {
        return paddock.run(variables, Path.of("/bin/sh"), "-c", command);
    }

    private Path agent() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", HeapFiller.class.getName());
        Path jar = paddock.base().resolve("agent.jar");
        String name = HeapFiller.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                var bytes = HeapFiller.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new JarEntry(name));
            bytes.transferTo(out);
        }
        return jar;
    }
}
