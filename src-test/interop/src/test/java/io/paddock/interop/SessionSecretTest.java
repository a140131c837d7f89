package io.paddock.interop;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.SessionPassword;
import io.paddock.common.wire.WireOutput;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.RawClient.Session;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedures for {@code sessionSecretFile}, on ensembles of processes. In a file's text, A and B are secrets and | ends a line. */
@Tag("long")
@Timeout(600)
class SessionSecretTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Installation PADDOCK = Installation.paddock();
    private static final int EPHEMERAL = 1;

    private final List<ConnectedClient> clients = new ArrayList<>();

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    /** Null while servers start without the key. */
    private Path file;

    @AfterEach
    void stop() throws IOException {
        clients.forEach(ConnectedClient::close);
        ensemble.close();
    }

    @Test
    void clientsKeepTheirSessionsWhileTheSecretIsIntroducedRotatedAndRemoved() throws Exception {
        prepare(Collections.nCopies(3, PADDOCK), 0, setup -> {});
        ensemble.start(LIMIT);
        clients.add(new ConnectedClient(ensemble.connectString(), ConnectedClient.SESSION_MS));
        rollingRestart("accept A");
        rollingRestart("A");
        clients.add(new ConnectedClient(ensemble.connectString(), ConnectedClient.SESSION_MS));
        long id = clients.get(1).zk().getSessionId();
        byte[] firstPassword = clients.get(1).zk().getSessionPasswd();

        try (Client own =
                Client.builder(ensemble.connectString()).sessionTimeout(LIMIT).open()) {
            long ownId = sessionOf(own);
            for (String text : List.of("A|accept B", "B|accept A", "B")) {
                rollingRestart(text);
                assertThat(sessionOf(own)).as(text).isEqualTo(ownId);
                for (long sid : ensemble.sids()) {
                    assertThat(connect(sid, id, SessionPassword.of(id)).id()).isZero();
                }
            }
            assertThat(connect(1, id, firstPassword)).isNull();
            ensemble.server(1).awaitLog(LIMIT, "a secret that this server lacks");

            for (String text : List.of("B|accept computed", "computed|accept B", "")) {
                rollingRestart(text);
                assertThat(sessionOf(own)).as(text).isEqualTo(ownId);
            }
        }
    }

    @Test
    void localUpgradedAndReadOnlySessionsAreProtectedAlsoAtAnObserver() throws Exception {
        install("A");
        prepare(
                Collections.nCopies(3, PADDOCK),
                1,
                setup -> setup.config("localSessionsEnabled", "true")
                        .config("localSessionsUpgradingEnabled", "true")
                        .property("readonlymode.enabled", "true"));
        ensemble.start(LIMIT);
        eventually(
                LIMIT,
                () -> assertThat(ensemble.sids().stream().map(ensemble::mode))
                        .containsOnly("leader", "follower", "observer"));
        Session session = connect(3, 0, null);
        assertProtected(3, session);
        assertThat(ensemble.server(3).ask("peer")).contains("0 of 0 global, 1 of 1 local");
        createEphemeral(3, session);
        assertProtected(1, session);
        assertThat(ensemble.server(3).ask("peer")).contains("1 of 1 global, 0 of 0 local");

        ensemble.server(2).kill();
        ensemble.awaitMode(1, "read-only", LIMIT);
        assertProtected(1, connect(1, 0, null));
    }

    @Test
    void aNewStandaloneServerProtectsItsSessionsAndKeepsThemWhenItGrowsByEditedFiles() throws Exception {
        prepare(List.of(PADDOCK, PADDOCK), 0, setup -> {});
        Session session;
        try (ServerProcess standalone =
                        ServerSetup.of(PADDOCK, ensemble.directoryOf(1)).start();
                RawClient client = RawClient.session(standalone.port())) {
            session = client.session();
            client.ok(Op.CREATE, Requests.create("/lock", new byte[0], EPHEMERAL));
            assertThat(connectTo(standalone.port(), session.id(), SessionPassword.of(session.id()))
                            .id())
                    .isZero();
            standalone.kill();
        }

        ensemble.start(LIMIT);

        assertThat(connect(2, session.id(), session.password()))
                .as("server 2 sends the client on")
                .isNull();
        Session resumed = connect(1, session.id(), session.password());
        try (RawClient client = RawClient.resume(ensemble.server(2).port(), resumed, 0)) {
            assertThat(client.session().id()).isEqualTo(session.id());
            client.ok(Op.DELETE, Requests.delete("/lock", -1));
        }
    }

    @Test
    void aLeaderWithoutTheSecretReplicatesProtectedSessionsAndItsOwnSessionsStillMove() throws Exception {
        prepare(List.of(PADDOCK, PADDOCK, Installation.apache()), 0, setup -> {});
        install("A");
        ensemble.replace(1, PADDOCK);
        ensemble.replace(2, PADDOCK);
        ensemble.server(1).begin();
        ensemble.server(3).begin();
        ensemble.awaitServing(LIMIT);
        assertThat(ensemble.leader()).isEqualTo(3);
        Session session = connect(1, 0, null);
        createEphemeral(1, session);

        ensemble.start(LIMIT); // Server 2 learns of the session only from that leader.
        assertProtected(2, session);
        Session unprotected = connect(3, 0, null);
        byte[] password = connect(2, unprotected.id(), unprotected.password()).password();
        assertThat(connect(3, unprotected.id(), password).id()).isEqualTo(unprotected.id());
        assertThat(ensemble.server(2).ask("peer")).contains("1 of 2 global");
    }

    private void prepare(List<Installation> servers, int observers, Consumer<ServerSetup> more) throws IOException {
        ensemble = TestEnsemble.of(directory, servers, observers, setup -> {
            more.accept(setup);
            if (file != null) {
                setup.config("sessionSecretFile", file.toString());
            }
        });
    }

    private void install(String text) throws IOException {
        file = text.isEmpty()
                ? null
                : Files.writeString(
                        directory.resolve("session.secret"),
                        text.replaceAll("[AB]", "$0".repeat(32)).replace('|', '\n'));
    }

    private void rollingRestart(String text) throws IOException {
        install(text);
        for (long sid : List.copyOf(ensemble.sids())) {
            ensemble.server(sid).kill();
            ensemble.replace(sid, PADDOCK);
            ensemble.start(LIMIT);
        }
        // ZooKeeper's client never replaces an expired session.
        for (ConnectedClient client : clients) {
            assertThat(eventually(LIMIT, () -> client.zk().exists("/", false)))
                    .as(text)
                    .isNotNull();
        }
    }

    private static long sessionOf(Client client) {
        eventually(LIMIT, () -> client.blocking().exists("/"));
        return client.session().orElseThrow().id();
    }

    private void createEphemeral(long sid, Session session) throws IOException {
        try (RawClient client = RawClient.resume(ensemble.server(sid).port(), session, 0)) {
            client.ok(Op.CREATE, Requests.create("/lock", new byte[0], EPHEMERAL));
        }
    }

    private void assertProtected(long sid, Session session) throws IOException {
        assertThat(connect(sid, session.id(), SessionPassword.of(session.id())).id())
                .isZero();
        assertThat(connect(sid, session.id(), session.password()).id())
                .isNotZero()
                .isEqualTo(session.id());
    }

    /** Returns null if the server closes the connection without a response. */
    private Session connect(long sid, long id, byte[] password) throws IOException {
        return connectTo(ensemble.server(sid).port(), id, password);
    }

    private static Session connectTo(int port, long id, byte[] password) throws IOException {
        WireOutput request = new WireOutput();
        new ConnectRequest(0, 0, RawClient.TIMEOUT_MS, id, password, true, true).write(request);
        try (RawClient client = RawClient.open(port)) {
            return client.connect(request.toByteArray());
        }
    }
}
