package io.paddock.tests.tools.session;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.client.Client;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.ProxiedNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Staged incidents in an ensemble of three processes. */
@Tag("long")
class SessionStoryTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    static Path folder;

    private static ProxiedNetwork network;
    private static TestEnsemble ensemble;

    private long leader;
    private long follower;

    @BeforeAll
    static void start() throws IOException {
        Installation paddock = Installation.paddock();
        network = new ProxiedNetwork();
        ensemble = TestEnsemble.in(
                network,
                folder,
                List.of(paddock, paddock, paddock),
                setup -> setup.shortLived()
                        .config("tickTime", "500")
                        .config("syncLimit", "4")
                        .config("initLimit", "40")
                        .config("maxSessionTimeout", "60000")
                        .adminServer(0)
                        .superUser());
        network.proxyElectionConnections();
    }

    @AfterAll
    static void stop() throws IOException {
        ensemble.close();
        network.close();
    }

    @BeforeEach
    void findRoles() throws IOException {
        ensemble.start(LIMIT);
        eventually(
                LIMIT,
                () -> assertThat(Run.paddock("sessions", "--server", ensemble.connectString())
                                .exitCode())
                        .isZero());
        leader = ensemble.awaitLeader(LIMIT);
        follower = leader % 3 + 1;
    }

    private static ServerProcess server(long sid) {
        return ensemble.server(sid);
    }

    private static long idOf(Client client) {
        return client.session().orElseThrow().id();
    }

    /** Asks only the leader, so that a paused server does not delay the test. */
    private void awaitExpiry(long session) {
        eventually(
                LIMIT,
                () -> assertThat(server(leader).log()).contains("Expiring session 0x" + Long.toHexString(session)));
    }

    /** The servers write their last events a moment after the expiry. */
    private static String awaitVerdict(long session, String cause) throws InterruptedException {
        eventually(LIMIT, () -> {
            JsonNode story = Run.story(session, ensemble.connectString());
            assertThat(story.at("/verdict/cause").asText())
                    .as(story.toPrettyString())
                    .isEqualTo(cause);
            assertThat(story.get("ephemeral_count").asInt()).isOne();
        });
        Run run = Run.session(session, ensemble.connectString());
        System.out.println(run.out());
        return run.words();
    }

    @Test
    void aPausedClientIsDistinguishedFromASimultaneousPartition() throws Exception {
        Process paused = new ProcessBuilder(
                        Program.JAVA.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockHolder.class.getName(),
                        server(leader).connectString(),
                        "/paused")
                .redirectErrorStream(true)
                .start();
        try {
            long pausedId = paused.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("session "))
                    .mapToLong(line -> Long.parseLong(line.substring("session ".length())))
                    .findFirst()
                    .orElseThrow();
            try (Client cutOff = LockHolder.open(server(follower).connectString(), "/cut-off")) {
                long cutOffId = idOf(cutOff);
                Program.of("sh", "-c", "kill -STOP " + paused.pid()).succeed();
                network.isolate(follower, ensemble.sids());
                awaitExpiry(pausedId);
                awaitExpiry(cutOffId);

                assertThat(awaitVerdict(pausedId, "client_silent"))
                        .contains("digest:alice", "/paused", "cannot tell a paused client from a cut network")
                        .contains(" at server " + leader, "server " + follower + " had no leader");
                assertThat(awaitVerdict(cutOffId, "ensemble"))
                        .contains("/cut-off", " at server " + follower, "server " + follower + " had no leader");
                network.heal();
            }
        } finally {
            network.heal();
            paused.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPausedServerIsBlamed() throws Exception {
        try (Client client = LockHolder.open(server(follower).connectString(), "/behind-a-pause")) {
            long id = idOf(client);
            server(follower).hang();
            try {
                awaitExpiry(id);
            } finally {
                server(follower).goOn();
            }
            eventually(
                    LIMIT,
                    () -> assertThat(Run.session(id, ensemble.connectString()).words())
                            .contains("The ensemble failed the client: server " + follower + " was paused for"));
            assertThat(awaitVerdict(id, "ensemble")).contains("the server resumed after a pause of");
        }
    }

    @Test
    void aMoveAndACloseAreReportedAndAMissingJournalIsNamed() throws Exception {
        long id;
        try (RawClient first = RawClient.session(server(follower).port())) {
            id = first.session().id();
            first.call(Op.CREATE, Requests.create("/moving", new byte[0], 1));
            try (RawClient second = RawClient.resume(server(leader).port(), first.session(), 0)) {
                assertThat(Run.session(id, server(follower).connectString() + "," + ensemble.connectString())
                                .words())
                        .contains("is open.", "Ephemerals: 1 /moving")
                        .contains("server " + leader + " moved from server " + follower + ": reconnected from");
                second.call(Op.CLOSE_SESSION, Requests.EMPTY);
                second.awaitEnd();
            }
        }
        Run complete = Run.session(id, ensemble.connectString());
        assertThat(complete.exitCode()).isZero();
        assertThat(complete.words())
                .contains("was closed by its client.", "server " + follower + " opened from 127.0.0.1:")
                .containsOnlyOnce("the session ended at zxid")
                .doesNotContain("Verdict");

        server(follower).kill();
        Run partial = Run.session(id, ensemble.connectString());
        assertThat(partial.exitCode()).isEqualTo(3);
        assertThat(partial.words())
                .contains(
                        "was closed by its client.",
                        "is missing:",
                        "Its id says that server " + follower + " opened it.");
    }
}
