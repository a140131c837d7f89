package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' scripts that source {@code zkEnv.sh} or list {@code lib}, as they do with ZooKeeper. */
@Tag("long")
class OwnScriptsTest extends WithOneServer {

    @Override
    protected Installed newInstallation() throws IOException {
        return Installed.copyBelow(folder);
    }

    @Test
    void zkEnvSetsTheSameVariablesAsZooKeepers() throws IOException {
        Outcome own = own(Map.of("ZK_SERVER_HEAP", "", "ZK_CLIENT_HEAP", "", "SERVER_JVMFLAGS", "-Dmine=1"), """
                line=kept
                . "$ZOOBINDIR/zkEnv.sh"
                printf '%s\\n' "$JAVA" "$ZOOCFGDIR" "$ZOOCFG" "$ZOO_LOG_DIR" "$ZK_SERVER_HEAP" "$ZK_CLIENT_HEAP" "$line"
                "$BASH" -c 'printf "%s\\n" "$SERVER_JVMFLAGS" "$CLIENT_JVMFLAGS"'
                ls "${LIBPATH[@]}" >/dev/null
                """);
        Path conf = server.file().getParent();
        assertThat(own)
                .isEqualTo(new Outcome(
                        0,
                        String.join(
                                "\n",
                                System.getProperty("java.home") + "/bin/java",
                                conf.toString(),
                                conf + "/zoo.cfg",
                                paddock.home() + "/logs",
                                "1000",
                                "256",
                                "kept",
                                "-Xmx1000m -Dmine=1",
                                "-Xmx256m ",
                                ""),
                        ""));
    }

    @Test
    void readConfigUnescapesAValueAsTheServerDoes() throws IOException {
        Path file = paddock.base().resolve("own.cfg");
        Files.writeString(file, "dataDir = /home/\\u7528\\u00fc\\u0041/a\\\\b\\ c \n");
        Outcome own =
                own(Map.of(), ". \"$ZOOBINDIR/zkEnv.sh\"\nread_config '" + file + "'\nprintf %s \"$cfg_data_dir\"\n");
        assertThat(own).isEqualTo(new Outcome(0, "/home/\u7528\u00fcA/a\\b c", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$(exit 3) `id` 'a' \"b\" * %s; c=d", "a\\c\\n\\0101", "a\npaddock:data_dir=b"})
    void readConfigNeverEvaluatesAValue(String value) throws IOException {
        Files.writeString(
                server.file(), "dataDir=" + value.replace("\\", "\\\\").replace("\n", "\\n") + "\n");
        Outcome own = own(Map.of(), ". \"$ZOOBINDIR/zkEnv.sh\"; read_config \"$ZOOCFG\"; printf %s \"$cfg_data_dir\"");
        assertThat(own).isEqualTo(new Outcome(0, value, ""));
    }

    @Test
    void thePidFileKeepsTheBytesOfDataDir() throws IOException {
        Files.writeString(server.file(), "dataDir=/nowhere/\u00fc\ntickTime=soon\nserver.x=\\u12\n");
        assertThat(paddock.zkServer("stop", server.file().toString()).out())
                .endsWith("(could not find file /nowhere/\u00fc/zookeeper_server.pid)\n");
    }

    @Test
    void zkEnvWorksUnderStrictShellOptionsAndKeepsThem() throws IOException {
        Files.writeString(server.file().resolveSibling("java.env"), "JVMFLAGS=\"$JVMFLAGS -Dfrom=file\"\nfalse\n");
        Outcome own = own(Map.of("ZOOBINDIR", ""), """
                set -euo pipefail
                . "$0/../bin/zkEnv.sh"
                echo "$JVMFLAGS"
                [[ $- == *e*u* ]] && echo strict
                """);
        assertThat(own).isEqualTo(new Outcome(0, " -Dfrom=file\nstrict\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum.QuorumPeerMain", "ZooKeeperServerMain"})
    void theClassPathStartsAServerThatLogsNormallyAndThatZkServerCanStop(String main) throws Exception {
        Path script = paddock.base().resolve("own.sh");
        Files.writeString(script, """
                . "$ZOOBINDIR/zkEnv.sh"
                exec "$JAVA" -cp "$CLASSPATH" $SERVER_JVMFLAGS org.apache.zookeeper.server.%s "$ZOOCFG"
                """.formatted(main));
        Path shown = paddock.base().resolve("shown");
        Process process = paddock.process(environment(), Bash.executable(), script.toString())
                .redirectErrorStream(true)
                .redirectOutput(shown.toFile())
                .start();
        try {
            Eventually.eventually(
                    Duration.ofSeconds(60),
                    () -> assertThat(FourLetterWord.ask(server.port(), "srvr")).contains("Mode: standalone"));
            assertThat(shown).content().contains(" - INFO ").doesNotContain(" DEBUG ");
            Files.writeString(server.pidFile(), Long.toString(process.pid()));
            assertThat(paddock.zkServer("stop", server.file().toString()))
                    .isEqualTo(new Outcome(0, "Stopping zookeeper ... STOPPED\n", server.preamble()));
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroy();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void theZooKeeperJarKeepsItsNameAndIsACompleteClassPath() throws IOException {
        Path lib = paddock.home().resolve("lib");
        Path named = lib.resolve("zookeeper-3.9.5.jar");
        try (JarFile jar = new JarFile(named.toFile())) {
            String[] others =
                    jar.getManifest().getMainAttributes().getValue("Class-Path").split(" ");
            assertThat(others)
                    .allSatisfy(other -> assertThat(lib.resolve(other)).isRegularFile());
        }
        Outcome usage = paddock.run(
                Map.of(),
                Program.JAVA,
                "-cp",
                named.toString(),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                "one",
                "two",
                "three");
        assertThat(usage.exitCode()).isEqualTo(2);
        assertThat(usage.err()).contains("Usage: QuorumPeerMain");
    }

    private Map<String, String> environment() {
        return Map.of(
                "ZOOBINDIR",
                paddock.home().resolve("bin").toString(),
                "ZOOCFGDIR",
                server.file().getParent().toString());
    }

    /** Runs bash commands whose {@code $0} is the folder of the configuration of the installation. */
    private Outcome own(Map<String, String> changes, String commands) throws IOException {
        Map<String, String> variables = new HashMap<>(environment());
        variables.putAll(changes);
        return paddock.run(
                variables,
                Bash.executable(),
                "-c",
                commands,
                paddock.home().resolve("conf").toString());
    }
}
