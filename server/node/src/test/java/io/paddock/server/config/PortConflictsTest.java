package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.parse.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** These tests only read configurations. They bind no port. */
class PortConflictsTest {

    private static final String QUORUM = "the quorum port in server.1";
    private static final String ELECTION = "the election port in server.1";
    private static final String JMX = "com.sun.management.jmxremote.port";
    private static final List<String> PORTS = List.of(
            "clientPort",
            "secureClientPort",
            QUORUM,
            ELECTION,
            "observerMasterPort",
            "admin.serverPort",
            "metricsProvider.httpPort",
            JMX);
    private static final Set<String> NEEDED_TO_START =
            Set.of("clientPort", "secureClientPort", ELECTION, "metricsProvider.httpPort", JMX);

    @TempDir
    private Path directory;

    private final Properties systemProperties = new Properties();

    static Stream<Arguments> pairs() {
        List<Arguments> pairs = new ArrayList<>();
        for (int i = 0; i < PORTS.size(); i++) {
            for (String second : PORTS.subList(i + 1, PORTS.size())) {
                boolean testedElsewhere =
                        PORTS.get(i).equals(QUORUM) && (second.equals(ELECTION) || second.equals("observerMasterPort"));
                if (!testedElsewhere) {
                    pairs.add(Arguments.of(PORTS.get(i), second));
                }
            }
        }
        return pairs.stream();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void bothSettingsOfAConflictAreNamed(String first, String second) throws IOException {
        assertThat(conflicts(first, second)).singleElement().satisfies(problem -> {
            assertThat(problem.text()).contains(first, second, "port 5000");
            assertThat(problem.severity().refuses()).isEqualTo(NEEDED_TO_START.containsAll(List.of(first, second)));
        });
    }

    @Test
    void theLeadersPortAndTheObserverMastersPortMayBeTheSame() throws IOException {
        assertThat(conflicts(QUORUM, "observerMasterPort")).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            secureClientPort=2181,server.1=127.0.0.1:1:2;2181                          | the client port in server.1 and secureClientPort
            clientPort=8080                                                            | clientPort and admin.serverPort
            clientPort=2,clientPortAddress=127.0.0.1,server.1=localhost:1:2            | clientPort and the election port
            clientPort=2,clientPortAddress=127.0.0.2,quorumListenOnAllIPs=true         | clientPort and the election port
            clientPort=2,clientPortAddress=127.0.0.2                                   |
            clientPort=8080,admin.enableServer=false                                   |
            clientPort=7000,metricsPort=7000                                           | clientPort and metricsPort
            metricsPort=8080                                                           | admin.serverPort and metricsPort
            metricsPort=7000,metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider |
            clientPort=7000                                                            |
            clientPort=0,admin.serverPort=0                                            |
            clientPort=3                                                               |
            """)
    void onlyPortsThatThisServerBindsOnOverlappingAddressesConflict(String lines, String named) throws IOException {
        List<Problem> conflicts = conflicts("server.1=127.0.0.1:1:2\n" + lines.replace(',', '\n'));
        assertThat(conflicts)
                .hasSize(named == null ? 0 : 1)
                .allMatch(problem -> problem.text().contains(named));
    }

    private List<Problem> conflicts(String first, String second) throws IOException {
        Map<String, Integer> ports = new HashMap<>();
        PORTS.forEach(name -> ports.put(name, name.equals(first) || name.equals(second) ? 5000 : 6000 + ports.size()));
        systemProperties.setProperty(JMX, ports.remove(JMX).toString());
        StringBuilder text =
                new StringBuilder("server.1=127.0.0.1:" + ports.remove(QUORUM) + ":" + ports.remove(ELECTION));
        text.append("\nmetricsProvider.className=").append(MetricsConfig.Provider.PROMETHEUS.className());
        ports.forEach((key, port) -> text.append("\n").append(key).append("=").append(port));
        return conflicts(text.toString());
    }

    private List<Problem> conflicts(String lines) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        Path file = Files.writeString(
                directory.resolve("zoo.cfg"),
                "dataDir=" + directory + "\ninitLimit=5\nsyncLimit=5\nserver.2=127.0.0.1:3:4\n" + lines);
        return ServerConfigReader.read(file, systemProperties).problems().stream()
                .filter(problem -> problem.text().startsWith("Port conflict"))
                .toList();
    }
}
