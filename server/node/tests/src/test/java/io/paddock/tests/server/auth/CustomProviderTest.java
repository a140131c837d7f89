package io.paddock.tests.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.AdminRequest;
import io.paddock.server.admin.AdminConnection;
import io.paddock.server.auth.ProviderCheck;
import io.paddock.server.auth.ProviderCheck.Verdict;
import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Custom authentication providers on the client port of an embedded server. */
@Tag("long")
class CustomProviderTest {

    private static final String PROVIDER = ScriptedProvider.class.getName();
    private static final int AUTH_XID = -4;

    private static TestServer server;

    /** Not registered as a service. */
    public static final class Unregistered implements AuthProvider {
        @Override
        public String scheme() {
            return "unregistered";
        }

        @Override
        public List<String> authenticate(AuthRequest request) {
            return List.of();
        }
    }

    @BeforeAll
    static void start() {
        server = TestServer.start(setup(60_000));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static TestSetup setup(int timeoutMs) {
        return new TestSetup()
                .set("authProvider.1", PROVIDER)
                .set("authProviderTimeoutMs", Integer.toString(timeoutMs))
                .set("maxClientCnxns", "0")
                .set("4lw.commands.whitelist", "mntr");
    }

    private static byte[] auth(String scheme, String credentials) {
        return Requests.frame(AUTH_XID, Op.AUTH, Requests.auth(scheme, credentials.getBytes(UTF_8)));
    }

    /** Returns null if the server closes the connection without a response. */
    private static ErrorCode authenticate(RawClient client, String scheme, String credentials) throws IOException {
        client.send(auth(scheme, credentials));
        byte[] response = client.receive();
        return response == null ? null : ErrorCode.of(Reply.of(response).err());
    }

    private static ErrorCode authenticate(TestServer at, String scheme, String credentials) throws IOException {
        try (RawClient client = RawClient.session(at.port())) {
            return authenticate(client, scheme, credentials);
        }
    }

    private static Requests.Body create(String path, String scheme, String id) {
        return Requests.create(path, new byte[0], List.of(new AclEntry(AclEntry.ALL, scheme, id)), 0);
    }

    private static ErrorCode read(RawClient client, String path) throws IOException {
        return ErrorCode.of(client.call(Op.GET_DATA, Requests.read(path, false)).err());
    }

    private static long metric(TestServer at, String name) throws IOException {
        return FourLetterWord.metric(at.port(), "zk_" + name);
    }

    @Test
    void anAclEntryMatchesAnEqualId() throws IOException {
        try (RawClient alice = RawClient.session(server.port());
                RawClient other = RawClient.session(server.port())) {
            assertThat(authenticate(alice, "scripted", "alice,127.0.0.1")).isEqualTo(ErrorCode.OK);
            alice.ok(Op.CREATE, create("/alice", "auth", ""));
            assertThat(read(alice, "/alice")).isEqualTo(ErrorCode.OK);

            assertThat(authenticate(other, "scripted", "Alice,super,alice2")).isEqualTo(ErrorCode.OK);
            assertThat(read(other, "/alice")).isEqualTo(ErrorCode.NO_AUTH);
            assertThat(authenticate(other, "scripted", "address")).isEqualTo(ErrorCode.OK);
            assertThat(read(other, "/alice")).isEqualTo(ErrorCode.OK);
        }
    }

    @Test
    void requestsWaitForASlowProviderInOrderWhileOtherClientsAreServed() throws Exception {
        try (RawClient slow = RawClient.session(server.port());
                RawClient other = RawClient.session(server.port());
                ScriptedProvider.Gate gate = new ScriptedProvider.Gate()) {
            other.call(Op.CREATE, create("/late", "scripted", "late"));
            slow.sendAll(List.of(
                    Requests.frame(1, Op.GET_DATA, Requests.read("/late", false)),
                    auth("scripted", gate.credentials()),
                    Requests.frame(2, Op.SET_DATA, Requests.setData("/late", new byte[1], 0)),
                    auth("scripted", "second"),
                    Requests.frame(3, Op.GET_DATA, Requests.read("/late", false))));
            gate.awaitCalls(1);
            assertThat(authenticate(other, "scripted", "other")).isEqualTo(ErrorCode.OK);
            assertThat(read(other, "/")).isEqualTo(ErrorCode.OK);

            gate.open();
            List<String> responses = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                Reply response = slow.receiveReply();
                responses.add(response.xid() + " " + ErrorCode.of(response.err()));
            }
            assertThat(responses).containsExactly("1 NO_AUTH", "-4 OK", "2 OK", "-4 OK", "3 OK");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'',          AUTH_FAILED, 0",
        "bug,         AUTH_FAILED, 1",
        "error,       AUTH_FAILED, 1",
        "null,        AUTH_FAILED, 1",
        "'a,',        AUTH_FAILED, 1",
        "'a\tip=b',   AUTH_FAILED, 1",
        "certificate, AUTH_FAILED, 0",
        "down,        ,            1"
    })
    void aFailureEndsOnlyThatAuthentication(String credentials, ErrorCode response, int errors) throws IOException {
        long errorsBefore = metric(server, "auth_provider_errors");
        long failuresBefore = metric(server, "auth_failed_count");
        assertThat(authenticate(server, "scripted", credentials)).isEqualTo(response);
        assertThat(metric(server, "auth_provider_errors") - errorsBefore).isEqualTo(errors);
        assertThat(metric(server, "auth_failed_count") - failuresBefore).isEqualTo(1);
        assertThat(authenticate(server, "scripted", "alice")).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aHangingProviderTakesBoundedThreadsAndMemory() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        try (TestServer own = TestServer.start(setup(60_000).set("authProvider.1.scheme", "hangs"));
                ScriptedProvider.Gate gate = new ScriptedProvider.Gate()) {
            for (int i = 0; i < 16; i++) {
                clients.add(RawClient.session(own.port()));
                clients.get(i).send(auth("hangs", gate.credentials()));
            }
            gate.awaitCalls(16);
            assertThat(authenticate(own, "hangs", "x".repeat((64 << 10) + 1))).isEqualTo(ErrorCode.AUTH_FAILED);
            for (int i = 16; i < 16 + 130; i++) { // 125 such calls fill the 8 MB.
                clients.add(RawClient.session(own.port()));
                clients.get(i).send(auth("hangs", "x".repeat(64 << 10)));
            }
            Eventually.eventually(
                    Duration.ofSeconds(30),
                    () -> assertThat(metric(own, "auth_provider_errors")).isEqualTo(5));
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith("paddock-auth-hangs-"))
                    .hasSize(16);
            assertThat(authenticate(own, "digest", "bob:secret")).isEqualTo(ErrorCode.OK);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aTimeoutClosesTheConnectionAndKeepsTheSession() throws Exception {
        try (TestServer own = TestServer.start(setup(100));
                ScriptedProvider.Gate gate = new ScriptedProvider.Gate();
                RawClient client = RawClient.session(own.port())) {
            assertThat(authenticate(client, "scripted", gate.credentials())).isNull();
            assertThat(metric(own, "auth_provider_errors")).isEqualTo(1);
            try (RawClient again = RawClient.resume(own.port(), client.session(), 0)) {
                assertThat(again.session().id()).isEqualTo(client.session().id());
            }
        }
    }

    @Test
    void bothClientLibrariesAuthenticateAgainWhenTheProviderRecovers() throws Exception {
        try (Client client = Client.builder(server.connectString())
                .auth("scripted", "down-once-1")
                .open()) {
            Eventually.eventually(
                    Duration.ofSeconds(30),
                    () -> assertThat(client.blocking().whoAmI()).contains(new AuthId("scripted", "down-once-1")));
        }
        ZooKeeper zooKeeper = new ZooKeeper(server.connectString(), 30_000, event -> {});
        try {
            zooKeeper.addAuthInfo("scripted", "down-once-2".getBytes(UTF_8));
            Eventually.eventually(
                    Duration.ofSeconds(30),
                    () -> assertThat(zooKeeper.whoAmI())
                            .anyMatch(who -> who.getUser().equals("down-once-2")));
        } finally {
            zooKeeper.close();
        }
    }

    @Test
    void theProviderSeesTheVerifiedCertificate(@TempDir Path directory) throws Exception {
        TestAuthority authority = TestAuthority.in(directory);
        Path trusted = authority.trustStore("authority.p12");
        Path keys = authority.keyStore("own.p12", TestAuthority.localhost("CN=app"));
        int port = FreePorts.one();
        Tls tls = Tls.trusting(trusted, TestAuthority.PASSWORD).showing(keys, TestAuthority.PASSWORD);
        try (TestServer own = TestServer.start(setup(60_000)
                        .set("secureClientPort", Integer.toString(port))
                        .set("secureClientPortAddress", "127.0.0.1")
                        .set("ssl.keyStore.location", keys.toString())
                        .set("ssl.keyStore.password", TestAuthority.PASSWORD)
                        .set("ssl.trustStore.location", trusted.toString())
                        .set("ssl.trustStore.password", TestAuthority.PASSWORD));
                Client client = Client.builder("127.0.0.1:" + port)
                        .tls(tls)
                        .auth("scripted", "certificate")
                        .open()) {
            assertThat(client.blocking().whoAmI()).contains(new AuthId("scripted", "CN=app"));
            assertThat(metric(own, "auth_failed_count")).isZero();
        }
    }

    @Test
    void theSchemeCanBeRequired() throws IOException {
        try (TestServer own = TestServer.start(
                        setup(60_000).set("enforce.auth.enabled", "true").set("enforce.auth.schemes", "scripted"));
                RawClient stranger = RawClient.session(own.port());
                RawClient alice = RawClient.session(own.port())) {
            assertThat(read(stranger, "/")).isEqualTo(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH);
            assertThat(authenticate(alice, "scripted", "alice")).isEqualTo(ErrorCode.OK);
            assertThat(read(alice, "/")).isEqualTo(ErrorCode.OK);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            authProvider.1.scheme  | super    | the scheme "super" is built in
            authProvider.1.scheme  | a:b      | the scheme "a:b" is invalid
            authProvider.1.failure | no LDAP  | ScriptedProvider: java.io.IOException: no LDAP
            authProvider.2         | io.paddock.tests.server.auth.ScriptedProvider  | belongs to another provider
            authProvider.2         | io.paddock.tests.server.auth.ZooKeeperProvider | #port-a-zookeeper-provider
            authProvider.2         | io.paddock.tests.server.auth.CustomProviderTest$Unregistered | META-INF/services/
            authProviderTimeoutMs  | 0        | a positive number
            """)
    void aWrongSetupStopsTheStart(String key, String value, String message) {
        assertThatThrownBy(() -> TestServer.start(setup(1000).set(key, value)).close())
                .hasMessageContaining(message);
    }

    @Test
    void anOptionWithoutItsProviderIsReportedByItsKey() {
        Map<String, String> keys = Map.of("1.password", "hunter2", "2", "com.example.Absent");
        List<ProviderCheck> checks =
                ProviderCheck.of(new TreeMap<>(keys), getClass().getClassLoader());
        assertThat(checks.get(0).subject() + checks.get(0).problem())
                .contains("authProvider.1.password")
                .doesNotContain("hunter2");
        assertThat(checks.get(1).subject()).isEqualTo("com.example.Absent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.example.Absent", "java.lang.String", "", "not a/class name"})
    void theCheckReportsAMissingProviderButNotItsOptions(String className) {
        Map<String, String> keys = Map.of(
                "1",
                className,
                "1.password",
                "secret",
                "10",
                PROVIDER,
                "sasl",
                "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        assertThat(ProviderCheck.of(new TreeMap<>(keys), getClass().getClassLoader()))
                .extracting(ProviderCheck::verdict)
                .containsExactly(Verdict.MISSING, Verdict.CUSTOM, Verdict.BUILT_IN);
    }

    @ParameterizedTest
    @CsvSource({"super, 403, only from a super user", "'', 401, rejected the credentials", "down, 503, try again later"
    })
    void anAdminRequestDistinguishesAProviderOutageFromARejection(String credentials, int status, String reason)
            throws IOException {
        try (AdminConnection connection = new AdminConnection()) {
            connection.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), null, 60_000);
            connection.authenticate("scripted", credentials.getBytes(UTF_8));
            assertThat(connection.send(new AdminRequest(false, "sessions"))).isEqualTo(status);
            assertThat(new String(connection.readAllBytes(), UTF_8)).contains(reason);
        }
    }

    @Test
    void aBrokenClassOrServiceFileStopsTheStart(@TempDir Path jar) throws IOException {
        Files.writeString(jar.resolve("Broken.class"), "not a class");
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.writeString(services.resolve(AuthProvider.class.getName()), "\ufeff" + Unregistered.class.getName());
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
            List<ProviderCheck> checks =
                    ProviderCheck.of(new TreeMap<>(Map.of("1", "Broken", "2", Unregistered.class.getName())), loader);

            assertThat(checks).allMatch(check -> check.verdict().refusesStart());
            assertThat(checks.get(0).problem()).contains("Java cannot load the class");
            assertThat(checks.get(1).problem()).contains("without a byte order mark");
        }
    }
}
