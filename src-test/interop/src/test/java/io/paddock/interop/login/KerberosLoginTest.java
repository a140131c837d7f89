package io.paddock.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.SaslLogin;
import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import io.paddock.interop.login.ClientKind.Session;
import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that authenticate with GSSAPI, using tickets of a real KDC: client protocol, section 7.7. */
@Timeout(120)
@Tag("long")
class KerberosLoginTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private static Path directory;

    private static TestKdc kdc;
    private static JaasFile jaas;
    private static ServerProcess ours;
    private static ServerProcess apaches;

    @BeforeAll
    static void startServers() throws IOException, KrbException {
        kdc = TestKdc.start(directory.resolve("kdc"), "10h");
        jaas = JaasFile.write(
                        directory.resolve("jaas.conf"),
                        kdc.section("Server", "zookeeper/localhost")
                                + kdc.section("Bob", "bob")
                                + kdc.section("Operator", "operator")
                                + kdc.section("Worker", "worker/host7.example.com"))
                .useHere();
        ours = setup(Installation.underTest(), "ours")
                .config("superUser", "operator@PADDOCK.TEST")
                .config("admin.enableServer", "false")
                .start();
        apaches = setup(Installation.apache(), "apaches").start();
    }

    private static ServerSetup setup(Installation installation, String name) {
        return ServerSetup.of(installation, directory.resolve(name))
                .property("java.security.auth.login.config", jaas.path())
                .property("java.security.krb5.conf", kdc.configuration())
                .config("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
    }

    @AfterAll
    static void stopServers() throws IOException, KrbException {
        ours.close();
        apaches.close();
        jaas.close();
        kdc.close();
    }

    @ParameterizedTest(name = "client {0}, server {1}, {2}")
    @CsvSource({
        "OURS,    ours,    Bob,    bob@PADDOCK.TEST",
        "OURS,    apaches, Bob,    bob@PADDOCK.TEST",
        "APACHES, ours,    Bob,    bob@PADDOCK.TEST",
        "APACHES, apaches, Bob,    bob@PADDOCK.TEST",
        "OURS,    ours,    Worker, worker/host7.example.com@PADDOCK.TEST",
        "OURS,    apaches, Worker, worker/host7.example.com@PADDOCK.TEST"
    })
    void theSaslIdIsTheFullPrincipalName(ClientKind kind, String server, String section, String id) throws Exception {
        try (Session session = kind.logIn((server.equals("ours") ? ours : apaches).connectString(), section)) {
            assertThat(session.names()).containsExactly(id);
            String path = "/of-" + section + kind;
            session.createFor(path, id);
            assertThat(session.mayRead(path)).isTrue();
        }
    }

    @Test
    void onlyTheSuperUsersTicketDrainsAndUndrains() throws Exception {
        assertThat(paddock("Bob", "drain")).contains("only from a super user");
        assertThat(paddock("Operator", "drain")).contains("The server is drained");
        assertThat(paddock("Operator", "undrain")).contains("The server accepts client sessions");
    }

    private static String paddock(String section, String command) throws Exception {
        Path settings =
                Files.writeString(directory.resolve("client.properties"), "zookeeper.sasl.clientconfig=" + section);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PaddockMain.run(
                new Terminal(out, out, Map.of()),
                command,
                "--server=" + ours.connectString(),
                "--client-configuration=" + settings);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void theNameIsShortenedAsConfigured() throws Exception {
        try (ServerProcess server = setup(Installation.underTest(), "short")
                        .config("kerberos.removeHostFromPrincipal", "true")
                        .config("kerberos.removeRealmFromPrincipal", "true")
                        .config("security.auth_to_local", "RULE:[2:$1-of-$2](worker-.*)s/[.]example[.]com// DEFAULT")
                        .start();
                Session bob = ClientKind.OURS.logIn(server.connectString(), "Bob");
                Session worker = ClientKind.OURS.logIn(server.connectString(), "Worker")) {
            assertThat(bob.names()).containsExactly("bob");
            assertThat(worker.names()).containsExactly("worker-of-host7");
        }
    }

    /** After a failure a client would not try again for a minute: that its ticket ages once more shows that it is a new one. */
    @Test
    void aTicketIsRenewedWhileItsClientIsConnectedAndBeforeTheNextAuthentication() throws Exception {
        try (JaasFile file = JaasFile.write(directory.resolve("short.conf"), kdc.section("Short", "short"))) {
            kdc.ticketLife("3s");
            file.useHere();
            SaslLogin login = SaslLogin.jaas("Short");
            try (Client client =
                    Client.builder(ours.connectString()).sasl(login).open()) {
                assertThat(client.blocking().awaitConnected(SOON)).isTrue();
                Eventually.eventually(SOON, () -> assertThat(login.isStale()).isTrue());
                Eventually.eventually(SOON, () -> assertThat(login.isStale()).isFalse());
                Eventually.eventually(SOON, () -> assertThat(login.isStale()).isTrue());
            }
            // Without a client nobody renews it: the next login has to.
            Eventually.eventually(SOON, () -> assertThat(login.isStale()).isTrue());
            kdc.ticketLife("10h");
            login.begin(InetSocketAddress.createUnresolved("localhost", ours.port()));
            assertThat(login.isStale()).isFalse();
        } finally {
            kdc.ticketLife("10h");
            jaas.useHere();
        }
    }

    @Test
    void theClientReportsAServerPrincipalThatTheKdcDoesNotKnow() {
        try (Client client = Client.builder(ours.connectString())
                .sasl(SaslLogin.jaas("Bob").toServer("zookeeper/elsewhere"))
                .open()) {
            ClientException failure = (ClientException)
                    client.exists("/").handle((stat, why) -> why).join();
            assertThat(failure).hasMessageContaining("the KDC does not know the server's principal");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "none.keytab, true,  none.keytab is missing",
        "none.keytab, false, none.keytab is missing",
        "Bob.keytab,  false, Bob.keytab has no key for zookeeper/localhost"
    })
    void aKeytabWithoutTheKeyIsReportedAtOnce(String table, boolean initiator, String complaint) throws Exception {
        String section = """
                Keyless { com.sun.security.auth.module.Krb5LoginModule required
                    useKeyTab=true storeKey=true keyTab="%s" isInitiator=%s principal="zookeeper/localhost"; };
                """.formatted(directory.resolve("kdc").resolve(table), initiator);
        try (JaasFile file = JaasFile.write(directory.resolve("keyless.conf"), section)) {
            file.useHere();
            assertThatThrownBy(() -> JaasLogin.open(JaasSection.find("Keyless")))
                    .hasMessageContaining(complaint);
        } finally {
            jaas.useHere();
        }
    }

    @Test
    void aClientWithAPasswordLearnsThatTheServerAcceptsNoPasswords() {
        try (Client client = Client.builder(ours.connectString())
                .sasl(SaslLogin.password("bob", "any"))
                .open()) {
            assertThatThrownBy(() -> client.blocking().exists("/")).hasMessageContaining("does not accept passwords");
        }
    }
}
