package io.paddock.tests.tools.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.Word;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.EmbeddedMembers;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What commands, logs and files show of a session secret. */
@Timeout(300)
@Tag("long")
class SessionSecretCommandsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String OLD = "old-secret-".repeat(3);
    private static final String NEW = "new-secret-".repeat(3);
    private static final int SESSION_MS = 600_000;

    private final Map<Integer, EmbeddedServer> servers = new HashMap<>();
    private EmbeddedMembers members;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        servers.values().forEach(EmbeddedServer::close);
    }

    @Test
    void statusNamesEveryDifferenceAndIsDegradedOnlyIfASessionCannotMove() throws Exception {
        members = new EmbeddedMembers(folder, 0, 1)
                .set("maxSessionTimeout", Integer.toString(SESSION_MS))
                .set("paddock.leaderSilenceMs", "10000");
        start(0, null);
        start(1, null);
        assertThat(awaitStatus(0, "HEALTHY")).doesNotContainIgnoringCase("session");
        openSession();

        start(0, "accept " + OLD);
        awaitStatus(0, "secrets differ", "server 0: issues none", "server 1: no sessionSecretFile");
        start(0, OLD);
        awaitStatus(3, "of server 0 cannot be checked by server 1. It lacks");
        openSession();
        awaitStatus(3, "0 protected, 2 unprotected. Computed passwords work on server 1.");
        assertThat(paddock("doctor --json --server " + members.address(0))).contains("session-secret");

        start(1, NEW + "\naccept " + OLD);
        assertThat(awaitStatus(3, "of server 1 cannot be checked by server 0. Its"))
                .doesNotContain("by server 1");
        start(1, OLD);
        awaitStatus(0, "every server issues", "1 protected, 1 unprotected.");
        assertThat(paddock("status --json --server " + members.address(0)).replace(" ", ""))
                .contains("\"unprotected_sessions\":1", "\"session_secret\":{\"issues\":\"");

        start(0, "accept " + OLD);
        start(1, null); // A removal that has not waited for the protected session.
        awaitStatus(3, "cannot be checked by server 1");
    }

    @Test
    void nothingThatIsWrittenHoldsASecretOrAPassword(@TempDir Path secrets) throws Exception {
        Path file = Files.writeString(secrets.resolve("file"), NEW + "\naccept " + OLD);
        int adminPort = FreePorts.one();
        ServerSetup setup = ServerSetup.of(Installation.paddock(), folder)
                .config("sessionSecretFile", file.toString())
                .config("audit.enable", "true")
                .adminServer(adminPort)
                .superUser();
        StringBuilder written = new StringBuilder();
        byte[] password;
        try (ServerProcess server = setup.start();
                RawClient client = RawClient.session(server.port())) {
            password = client.session().password();
            client.call(Op.CREATE, Requests.create("/lock", new byte[0], 1));
            RawClient.resume(server.port(), client.session(), 0).close();
            for (Word word : Word.values()) {
                written.append(server.ask(word.text() + "0".repeat(word.argumentBytes())));
            }
            HttpClient http = HttpClient.newHttpClient();
            for (String command : List.of("conf", "icfg", "sysp", "envi", "cons", "dump", "mntr", "stat")) {
                URI uri = URI.create("http://127.0.0.1:" + adminPort + "/commands/" + command);
                written.append(Eventually.eventually(
                        LIMIT,
                        () -> http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString(ISO_8859_1))
                                .body()));
            }
            for (String command : List.of("status", "status --json", "sessions", "doctor")) {
                written.append(paddock(command + " --server " + server.connectString()));
            }
            server.stop();
            written.append(server.log());
            String findings = paddock("doctor --json " + folder.resolve("zoo.cfg"));
            assertThat(findings).doesNotStartWith("2 ");
            written.append(findings);

            Files.writeString(file, NEW + "\naccept ${" + OLD + "}");
            assertThat(server.startAndAwaitExit()).isEqualTo(2);
            assertThat(server.log()).contains("(sessionSecretFile): line 2 looks like a variable");
        }
        String doctor = paddock("doctor --json " + folder.resolve("zoo.cfg"));
        assertThat(doctor).startsWith("2 ").contains("(sessionSecretFile): line 2 looks like a variable");
        written.append(doctor);
        for (Path each : FileTree.files(folder)) {
            written.append(withoutPadding(Files.readAllBytes(each)));
        }

        assertThat(written)
                .contains("Loaded the session secret", "Session secret: issues", "\"java.version\"", "ZKLG", "ZKSN");
        for (byte[] hidden : List.of(OLD.getBytes(UTF_8), NEW.getBytes(UTF_8), password)) {
            assertThat(written)
                    .doesNotContain(
                            withoutPadding(hidden),
                            HexFormat.of().formatHex(hidden),
                            Base64.getEncoder().encodeToString(hidden));
        }
    }

    @Test
    @Tag("extended")
    void aSessionThatAWrongSecretHasEndedIsNotBlamedOnTheClient() throws Exception {
        Path file = Files.writeString(folder.resolve("secret"), OLD);
        ServerSetup setup = ServerSetup.of(Installation.paddock(), folder)
                .config("sessionSecretFile", file.toString())
                .adminServer(FreePorts.one())
                .superUser();
        try (ServerProcess server = setup.start();
                RawClient client = RawClient.session(server.port(), 20_000)) {
            server.stop();
            Files.writeString(file, NEW);
            server.start();
            RawClient.Session session = client.session();
            try (RawClient again = RawClient.open(server.port())) {
                again.send(Requests.connect(0, session.timeoutMs(), session.id(), session.password()));
                again.awaitEnd();
            }
            String command =
                    "session 0x" + Long.toHexString(session.id()) + " --json --server " + server.connectString();
            Eventually.eventually(LIMIT, () -> assertThat(paddock(command)).contains("\"expired\""));
            assertThat(paddock(command)).contains("The ensemble failed the client", "sessionSecretFile");
        }
    }

    /** Logs are preallocated with zeros. */
    private static String withoutPadding(byte[] bytes) {
        return new String(bytes, ISO_8859_1).replaceAll("\0+", "");
    }

    /** Restarts the server if it runs. The file's text is null for a server without the key. */
    private void start(int id, String text) throws Exception {
        if (servers.containsKey(id)) {
            servers.remove(id).close();
        }
        Configuration config = Configuration.of(members.prepareFile(id)).withoutSystemProperties();
        if (text != null) {
            config.set(
                    "sessionSecretFile",
                    Files.writeString(folder.resolve("server" + id + "/secret"), text)
                            .toString());
        }
        servers.put(id, EmbeddedServer.start(config));
    }

    private void openSession() throws Exception {
        try (RawClient client = RawClient.open(members.clientPort(0))) {
            assertThat(client.connect(Requests.connectNew(SESSION_MS)).id()).isNotZero();
        }
    }

    private String awaitStatus(int exit, String... expected) {
        return Eventually.eventually(LIMIT, () -> {
            String output = paddock("status --server " + members.address(0));
            assertThat(output).startsWith(exit + " ").contains("2 of 2 voters").contains(expected);
            return output;
        });
    }

    /** Returns the exit code and the output. */
    private static String paddock(String command) throws InterruptedException {
        Outcome outcome = InProcess.merged(Map.of("ZOO_AUTH", SuperUser.AUTH), command.split(" ", -1));
        return outcome.exitCode() + " " + outcome.out();
    }
}
