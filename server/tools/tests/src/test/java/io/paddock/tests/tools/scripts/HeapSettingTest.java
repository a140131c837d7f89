package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts warn when one setting of the heap overrides another. */
@Tag("long")
class HeapSettingTest extends WithOneServer {

    @Test
    void aFlagInJavaEnvStillWinsAndTheWarningNamesTheFile() throws IOException {
        Path conf = server.file().getParent();
        Files.writeString(conf.resolve("java.env"), "export JVMFLAGS=\"-Xmx96m -XX:+PrintFlagsFinal -version\"\n");
        Files.writeString(conf.resolve("zookeeper-env.sh"), "# -Xmx96m was too small\nZK_SERVER_HEAP=200\n");
        Outcome start = paddock.zkServer("--config", conf.toString(), "start-foreground");
        assertThat(start.out()).containsPattern(" MaxHeapSize += " + (96 << 20) + " ");
        assertThat(start.err())
                .contains("Warning: ZK_SERVER_HEAP=200 has no effect, because -Xmx96m in JVMFLAGS ("
                        + conf.resolve("java.env") + ") overrides it. Remove one of them.\n");
    }

    @ParameterizedTest(name = "ZK_SERVER_HEAP={0} {1}={2}")
    @CsvSource(delimiter = '|', textBlock = """
            64   | SERVER_JVMFLAGS   | -Xmx32m -Xmx2g           | ZK_SERVER_HEAP=64 has no effect, because -Xmx2g in SERVER_JVMFLAGS overrides
            64   | JVMFLAGS          | -XX:MaxHeapSize=96m      | ZK_SERVER_HEAP=64 has no effect, because -XX:MaxHeapSize=96m in JVMFLAGS
            64   | _JAVA_OPTIONS     | -Xmx96m                  | ZK_SERVER_HEAP=64 has no effect, because -Xmx96m in _JAVA_OPTIONS
            ''   | JAVA_TOOL_OPTIONS | -Xmx2g                   | -Xmx2g in JAVA_TOOL_OPTIONS has no effect, because the script passes -Xmx1000m
            64   | JDK_JAVA_OPTIONS  | -Xmx2g                   | -Xmx2g in JDK_JAVA_OPTIONS has no effect, because the script passes -Xmx64m
            ''   | JVMFLAGS          | -XX:MaxRAMPercentage=75  | -XX:MaxRAMPercentage=75 in JVMFLAGS has no effect, because the script passes -Xmx1000m
            ''   | JVMFLAGS          | -Xmx2g                   | ''
            ''   | SERVER_JVMFLAGS   | -Xmx1000m -Xmx2g         | ''
            2048 | JVMFLAGS          | -Xmx2G                   | ''
            64   | SERVER_JVMFLAGS   | -Xmx2g -Xmx65536k        | ''
            64   | JAVA_TOOL_OPTIONS | -Xmx64m                  | ''
            """)
    void onlyASettingThatHasNoEffectIsReported(String heap, String variable, String flags, String warning)
            throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("ZK_SERVER_HEAP", heap, variable, flags),
                "print-cmd",
                server.file().toString());
        assertThat(command.out()).hasLineCount(1);
        if (warning.isEmpty()) {
            assertThat(command.err()).isEqualTo(server.preamble());
        } else {
            assertThat(command.err()).startsWith(server.preamble() + "Warning: " + warning);
        }
    }

    @Test
    void theShellWarnsOnlyIfItsOwnHeapWasSet() throws IOException {
        Path shell = paddock.script("zkCli.sh");
        assertThat(paddock.run(Map.of("JVMFLAGS", "-Xmx48m"), shell, "--help").err())
                .startsWith("Warning: ZK_CLIENT_HEAP=32 has no effect, because -Xmx48m in JVMFLAGS overrides it.");
        assertThat(paddock.run(Map.of("JVMFLAGS", "-Xmx48m", "ZK_CLIENT_HEAP", ""), shell, "--help")
                        .err())
                .isEmpty();
    }
}
