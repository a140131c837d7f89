package io.paddock.interop.habits;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Http;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Paddock exports each Prometheus metric family that dashboards for ZooKeeper query. {@code prometheus-families.txt}
 * lists the name, type and labels of the families of ZooKeeper 3.9.5 and its JVM: first for a standalone server, then
 * the additions of each role.
 */
@Tag("long")
class DashboardsTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String STANDALONE = "standalone";
    private static final Pattern PORT = Pattern.compile("Serving metrics on address 127.0.0.1, port (\\d+) ");
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    @TempDir
    private Path directory;

    private final Map<String, Map<String, String>> expected = expected();

    @Test
    void aStandaloneServerExportsEveryZooKeeperMetricFamily() throws Exception {
        ServerSetup setup = ServerSetup.of(Installation.paddock(), directory);
        show(setup);
        try (ServerProcess server = setup.start()) {
            assertThat(shown(server)).containsAllEntriesOf(expected.get(STANDALONE));
            assertThat(server.ask("mntr"))
                    .as("mntr also has the JVM metrics of the Prometheus page")
                    .containsPattern("zk_jvm_memory_pool_bytes_used\\{pool=\"[^\"]+\"}\t\\d");
        }
    }

    @Test
    void anEnsembleMemberAlsoExportsTheMetricFamiliesOfItsRole() throws Exception {
        List<Installation> members = Collections.nCopies(4, Installation.paddock());
        try (TestEnsemble ensemble = TestEnsemble.of(directory, members, 1, DashboardsTest::show)) {
            ensemble.start(SOON);
            Set<String> roles = new TreeSet<>();
            for (long sid : ensemble.sids()) {
                String role = eventually(SOON, () -> ensemble.mode(sid));
                roles.add(role);
                assertThat(shown(ensemble.server(sid)))
                        .as(role)
                        .containsAllEntriesOf(expected.get(STANDALONE))
                        .containsAllEntriesOf(expected.get(role));
            }
            assertThat(roles).containsExactly("follower", "leader", "observer");
        }
    }

    private static void show(ServerSetup setup) {
        setup.config("metricsProvider.className", "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .config("metricsProvider.httpHost", "127.0.0.1")
                .config("metricsProvider.httpPort", "0");
    }

    /** Of each family of the page its type and labels. */
    private Map<String, String> shown(ServerProcess server) throws IOException, InterruptedException {
        Matcher port = PORT.matcher(server.log());
        assertThat(port.find()).isTrue();
        String text = Http.get("http://127.0.0.1:" + port.group(1) + "/metrics").body();
        Map<String, String> families = new HashMap<>();
        for (String family : text.split("(?m)^# TYPE ", -1)) {
            String[] head = family.lines().findFirst().orElse("").split(" ", -1);
            if (head.length == 2) {
                Set<String> labels = new TreeSet<>();
                LABEL.matcher(family).results().forEach(label -> labels.add(label.group(1)));
                if (labels.contains("key")) {
                    labels.clear(); // It has samples only when something was counted.
                }
                families.put(
                        head[0],
                        String.join(" ", head[1], String.join(" ", labels)).strip());
            }
        }
        return families;
    }

    private static Map<String, Map<String, String>> expected() {
        try (InputStream in = DashboardsTest.class.getResourceAsStream("/habits/prometheus-families.txt")) {
            Map<String, Map<String, String>> byRole = new HashMap<>();
            Map<String, String> families = null;
            for (String line : new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList()) {
                if (line.startsWith("# ")) {
                    families = byRole.computeIfAbsent(line.substring(2), role -> new TreeMap<>());
                } else {
                    String[] nameAndForm = line.split(" ", 2);
                    families.put(nameAndForm[0], nameAndForm[1]);
                }
            }
            return byRole;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
