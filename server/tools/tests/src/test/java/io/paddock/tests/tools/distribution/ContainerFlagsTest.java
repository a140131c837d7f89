package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.WithOneServer;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVM options of a server in a container. The machine has 16 GB, and all sizes are in MB. */
@Tag("long")
class ContainerFlagsTest extends WithOneServer {

    @ParameterizedTest(name = "limit {0}, ZK_SERVER_HEAP={1}, JVMFLAGS={2}")
    @CsvSource(delimiter = '|', textBlock = """
            max   | ''   | ''                           | 1000 | ''
            32768 | ''   | ''                           | 1000 | ''
            32768 | ''   | -Xms1500m                    | 1500 | ''
            128   | ''   | ''                           | 32   | ''
            256   | ''   | ''                           | 60   | ''
            512   | ''   | ''                           | 292  | 74
            1024  | ''   | ''                           | 682  | 172
            1253  | ''   | ''                           | 1000 | 125
            2048  | ''   | ''                           | 1365 | 470
            1024  | 680  | ''                           | 680  | 174
            1024  | 256  | ''                           | 256  | ''
            1024  | 2000 | ''                           | 2000 | 250
            2048  | ''   | -Xmx1g                       | 1024 | 832
            1024  | ''   | -Xms800m                     | 800  | 100
            1024  | ''   | -XX:InitialHeapSize=800000k  | 782  | 97
            512   | ''   | -Xms256M                     | 292  | 74
            1024  | ''   | -XX:MaxDirectMemorySize=100m | 682  | ''
            1024  | ''   | @options                     | 1000 | ''
            """)
    void theHeapAndDirectMemoryFollowTheLimit(String limit, String chosen, String flags, String heap, String direct)
            throws IOException {
        String out = flags(limit, Map.of("ZK_SERVER_HEAP", chosen, "JVMFLAGS", flags));
        assertThat(out).startsWith("heap " + heap + "\n");
        assertThat(out.lines().filter(flag -> flag.contains("Direct")))
                .containsExactlyElementsOf(direct.lines()
                        .map(size -> "-XX:MaxDirectMemorySize=" + size + "m")
                        .toList());
    }

    @ParameterizedTest(name = "MemTotal {0}, cgroup limit {1}")
    @CsvSource({
        "512, 512, 292, 74",
        "2048, 2048, 1365, 470",
        "512, max, 292, 74",
        "512, , 292, 74",
        "1024, 4096, 682, 172",
        "2048, max, 1000, 858"
    })
    void aLimitThatMeminfoShowsCountsToo(long total, String limit, int heap, int direct) throws IOException {
        assertThat(flags(total, limit, Map.of("ZK_SERVER_HEAP", "")))
                .startsWith("heap " + heap + "\n")
                .contains("-XX:MaxDirectMemorySize=" + direct + "m\n");
    }

    @Test
    void theHeapDumpGoesToTheLogDirectoryIfThatHasSpace() throws IOException {
        String logs = Files.createDirectories(paddock.base().resolve("my logs")).toString();
        assertThat(flags("max", Map.of("ZOO_LOG_DIR", logs)))
                .endsWith("\n-XX:HeapDumpPath=" + logs + "/paddock.hprof\n");
        assertThat(flags("max", Map.of("ZOO_LOG_DIR", logs, "ZK_SERVER_HEAP", "1000000000")))
                .contains("Heap dumps are off", "\n-XX:-HeapDumpOnOutOfMemoryError\n");
        assertThat(flags("max", Map.of("JAVA_TOOL_OPTIONS", "-XX:HeapDumpPath=/dumps")))
                .doesNotContain("HeapDump");
    }

    @Test
    void onlyAContainerGetsTheseOptions() throws IOException {
        String file = server.file().toString();
        assertThat(paddock.zkServer(Map.of("PADDOCK_CONTAINER", "true"), "print-cmd", file)
                        .out())
                .containsOnlyOnce("HeapDumpPath")
                .contains("logs/paddock.hprof", "exitZero");
        assertThat(paddock.zkServer("print-cmd", file).out()).doesNotContain("logs/paddock.hprof", "exitZero");
    }

    private String flags(String limit, Map<String, String> variables) throws IOException {
        return flags(16_384, limit, variables);
    }

    /** Returns the heap, and then one option per line. The limit is null on a system without cgroups. */
    private String flags(long total, String limit, Map<String, String> variables) throws IOException {
        Path root = folder.resolve("root");
        write(root.resolve("proc/meminfo"), "MemTotal:  " + (total << 10) + " kB\nMemAvailable:  100000 kB\n");
        if (limit != null) {
            write(root.resolve("proc/self/cgroup"), "0::/\n");
            write(
                    root.resolve("sys/fs/cgroup/memory.max"),
                    (limit.equals("max") ? limit : Long.parseLong(limit) << 20) + "\n");
        }
        String script = """
                say() { echo "$2"; }
                . "$0/bin/zkEnv.sh" && . "$0/deploy/container/jvm.sh" && find_container_flags "$1"
                printf '%s\\n' "heap $(($(server_heap_bytes) >> 20))" "${container_flags[@]}"
                """;
        Outcome outcome = paddock.run(
                variables,
                Path.of("/usr/bin/env"),
                "bash",
                "-c",
                script,
                paddock.home().toString(),
                root.toString());
        assertThat(outcome.err()).isEmpty();
        return outcome.out();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
