package io.paddock.server.command.member;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.remote.Probe;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.EmbeddedMembers;
import io.paddock.testsupport.FourLetterWord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Server 1 is the first site, and the observers 2 and 3 are the second. All run in this JVM. */
@Tag("long")
class TwoSitesTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private EmbeddedMembers sites;
    private final Map<Integer, Path> files = new HashMap<>();
    private final Map<Integer, PaddockServer> servers = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>(Map.of("ZOO_AUTH", "digest super:pw"));

    @BeforeEach
    void startAll() throws Exception {
        sites = new EmbeddedMembers(directory, 1)
                .set("tickTime", "2000")
                .set("reconfigEnabled", "true")
                .set("standaloneEnabled", "false")
                .set("4lw.commands.whitelist", "*")
                .set(
                        "DigestAuthenticationProvider.superDigest",
                        AclEntry.digest(0, "super", "pw").id());
        sites.add(2, "observer");
        sites.add(3, "observer");
        for (int id = 1; id <= 3; id++) {
            files.put(id, sites.prepareFile(id));
            start(id);
        }
        awaitServing();
    }

    @AfterEach
    void stopAll() throws Exception {
        for (PaddockServer server : servers.values()) {
            server.halt();
        }
    }

    @Test
    void sessionsSurviveAnInterruptedSwitchAndBothLayouts() throws Exception {
        Ensemble original = members();
        try (Client client = Client.builder(sites.address(1))
                .sessionTimeout(Duration.ofSeconds(40))
                .auth("digest", "super:pw")
                .open()) {
            client.blocking().create(NewNode.ephemeral("/lock"));
            Ensemble halfway = SwitchPlan.of(original, List.of("2,3")).steps().get(0);
            assertThat(halfway.isQuorum(id -> id == 1)).isTrue();
            assertThat(halfway.isQuorum(id -> id != 1)).isFalse();
            client.blocking()
                    .reconfig(Reconfiguration.replacing(
                            EnsembleText.write(halfway).lines().toList()));

            assertThat(run(0, "member switch --voters 2,3")).contains("Moving").doesNotContain("Preparing");
            assertThat(members().voters()).containsExactly(2L, 3L);
            assertThat(run(0, "member switch --voters 3 --voters 2")).doesNotContain("Moving");
            run(0, "member switch --group 1 --group 2,3");
            eventually(LIMIT, () -> assertThat(members().groups()).hasSize(2));
            run(0, "member switch --voters 1");
            eventually(LIMIT, () -> assertThat(members().sameMembers(original)).isTrue());
            assertThat(eventually(LIMIT, () -> client.blocking().exists("/lock")))
                    .isPresent();
        }
    }

    @Test
    void aSwitchChecksBeforeItActs() throws Exception {
        Ensemble original = members();
        for (String wrong : List.of(
                "", " --voters 2,9", " --voters 2,2", " --voters 2,", " --group 2", " --group 1,2 --group 2,3")) {
            run(2, "member switch" + wrong);
        }
        servers.remove(3).halt();
        assertThat(run(1, "member switch --voters 2,3")).contains("Server 3 does not respond", "Nothing was changed");
        run(0, "drain");
        assertThat(run(1, "member switch --voters 2")).contains("Server 2 is drained", "Nothing was changed");
        environment.clear();
        assertThat(run(1, "member switch --voters 2")).contains("permission denied", "Nothing was changed");
        assertThat(members()).isEqualTo(original);
    }

    @Test
    void anObserversLagGrowsWithoutALeaderAndSurvivesARestart() throws Exception {
        assertThat(lagMs(1)).isEqualTo(ServerStatus.UNKNOWN);
        for (int id : List.of(2, 3)) {
            try (Client client = Client.open(sites.address(id))) {
                client.blocking().create(NewNode.persistent("/written" + id));
            }
        }
        servers.remove(3).stop(); // An observer responds before the write is in its log.
        servers.remove(1).halt();
        eventually(LIMIT, () -> assertThat(ask(2, "srvr")).contains("not currently serving"));
        long lagAtLossMs = lagMs(2);
        eventually(LIMIT, () -> assertThat(lagMs(2)).isGreaterThan(lagAtLossMs + 1_500));
        assertThat(run(4, "status"))
                .containsPattern("not serving +0x1")
                .containsPattern("Observer lag: server 2 \\d+\\.\\d s, server 3 unknown\\.");
        assertThat(run(4, "status --json")).containsPattern("\"observer_lag_ms\": ?\\d{4}");
        start(3);
        assertThat(lagMs(3)).isGreaterThan(1_000);
        start(1);
        awaitServing();
        eventually(LIMIT, () -> {
            long earlier = lagMs(2);
            Thread.sleep(50);
            assertThat(lagMs(2))
                    .as("confirmations lower it, even without writes")
                    .isBetween(0L, earlier - 1);
        });
    }

    private void start(int id) throws Exception {
        Properties flags = new Properties();
        flags.setProperty("paddock.leaderSilenceMs", "10000"); // A busy machine pauses for longer than the default.
        ConfigResult result = ServerConfigReader.read(files.get(id), flags);
        servers.put(id, new PaddockServer(((ConfigResult.Accepted) result).config(), (thread, cause) -> {}));
        servers.get(id).start();
    }

    private void awaitServing() {
        for (int id : files.keySet()) {
            eventually(LIMIT, () -> assertThat(ask(id, "srvr")).contains("Mode: "));
        }
    }

    private String ask(int id, String command) throws IOException {
        return Probe.retryIfClosed(() -> FourLetterWord.ask(sites.clientPort(id), command));
    }

    private Ensemble members() throws IOException {
        return StatusParser.membership(ask(2, "peer"));
    }

    private long lagMs(int id) throws IOException {
        return StatusParser.peer(ask(id, "peer")).observerLagMs();
    }

    private String run(int exitCode, String command) throws InterruptedException {
        return InProcess.merged(environment, (command + " --server " + sites.address(2)).split(" ", -1))
                .expectExit(exitCode);
    }
}
