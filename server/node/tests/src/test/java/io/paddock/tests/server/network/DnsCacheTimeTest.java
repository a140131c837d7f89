package io.paddock.tests.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How many seconds Java caches successful and failed DNS lookups. With a shorter time, a server's new address is found
 * sooner.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class DnsCacheTimeTest {

    private static final String SERVER = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    private static final String SHELL = "org.apache.zookeeper.ZooKeeperMain";

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            server  | -                                                             | 1 1
            shell   | -                                                             | 1 1
            server  | -Dsun.net.inetaddr.ttl=7 -Dsun.net.inetaddr.negative.ttl=8    | 7 8
            server  | -Djava.security.properties=OWN                                | -1 5
            library | -                                                             | 30 10
            """)
    void programsShortenTheDnsCacheUnlessItIsConfiguredAndLibrariesDoNot(String who, String flags, String seconds)
            throws Exception {
        Path own = Files.writeString(
                directory.resolve("own"), "networkaddress.cache.ttl=-1\nnetworkaddress.cache.negative.ttl=5\n");
        List<String> options = flags == null
                ? List.of()
                : List.of(flags.replace("OWN", own.toString()).split(" "));
        List<String> arguments = switch (who) {
            case "server" -> List.of(SERVER);
            case "shell" -> List.of(SHELL, "--help");
            default -> List.of();
        };
        assertThat(run(options, arguments)).contains(DnsCachePolicyProgram.TITLE + seconds);
    }

    private List<String> run(List<String> options, List<String> arguments)
            throws IOException, InterruptedException, URISyntaxException {
        // A log that names the machine looks a name up before the program begins.
        Path log = Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>${HOSTNAME} %m%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
                </configuration>
                """);
        Path classes = Program.classPathOf(DnsCachePolicyProgram.class);
        List<String> flags =
                List.of("-Xmx96m", "-Dlogback.configurationFile=" + log, "--add-exports=java.base/sun.net=ALL-UNNAMED");
        String classPath = classes + ":" + Installation.paddock().classPathArgument();
        Program program =
                Program.java(flags, options, "-cp", classPath, DnsCachePolicyProgram.class.getName(), arguments);
        return program.runMerged().out().lines().toList();
    }
}
