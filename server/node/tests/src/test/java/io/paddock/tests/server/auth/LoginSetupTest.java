package io.paddock.tests.server.auth;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.SaslLogin;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in the SASL setup is logged and lets no client in, but the server starts (operations, section 6). */
@Tag("long")
class LoginSetupTest {

    private static final String PROVIDER = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";

    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";

    @TempDir
    private Path directory;

    /** Null stands for a file that does not exist. */
    private ServerSetup setup(Installation installation, String jaas) throws IOException {
        Path file = directory.resolve("jaas.conf");
        if (jaas != null) {
            Files.writeString(file, jaas.replace("DIGEST", MODULE));
        }
        return ServerSetup.of(installation, directory.resolve(installation.isPaddock() ? "paddock" : "zookeeper"))
                .config("authProvider.1", PROVIDER)
                .property("java.security.auth.login.config", file.toString());
    }

    @ParameterizedTest(name = "sessionRequireClientSASLAuth={0}")
    @CsvSource({"false, 0", "true, -124"})
    void withoutTheServerSectionClientsGetZooKeepersResponses(String required, int readError) throws IOException {
        try (ServerProcess paddock = setup(Installation.underTest(), "")
                        .config("sessionRequireClientSASLAuth", required)
                        .start();
                ServerProcess zookeeper = setup(Installation.apache(), "")
                        .config("sessionRequireClientSASLAuth", required)
                        .start()) {
            assertThat(saslThenRead(paddock)).isEqualTo(saslThenRead(zookeeper)).endsWith("read: " + readError);
            assertThat(paddock.log()).containsPattern("WARN .*No JAAS configuration section named 'Server' was found");
        }
    }

    @Test
    void aServerThatRequiresSaslAndHasNoJaasFileRejectsEveryClient() throws IOException {
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                .config("authProvider.1", PROVIDER)
                .config("sessionRequireClientSASLAuth", "true")
                .start()) {
            assertThat(saslThenRead(server)).isEqualTo("sasl: 0 ffffffff, read: -124");
            assertThat(server.log()).contains("-Djava.security.auth.login.config is not set", "rejects every client");
        }
    }

    private static String saslThenRead(ServerProcess server) throws IOException {
        try (RawClient client = RawClient.session(server.port())) {
            Reply sasl = client.call(Op.SASL, Requests.sasl(new byte[0]));
            Reply read = client.call(Op.EXISTS, Requests.read("/", false));
            return "sasl: " + sasl.err() + " " + HexFormat.of().formatHex(sasl.body()) + ", read: " + read.err();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no users  | Server { DIGEST required; };            | DEFAULT | There are no users in section Server of
            no module | Server { com.example.Login required; }; | DEFAULT | JAAS login failed for section Server of
            no syntax | Server { DIGEST required user_a="b" };  | DEFAULT | jaas.conf cannot be used
            no rule   | Server { DIGEST required user_a="b"; }; | RULE:1  | security.auth_to_local has an invalid rule
            """)
    void aBrokenSetupIsLoggedAndAuthenticationFails(String what, String jaas, String rules, String complaint)
            throws IOException {
        try (ServerProcess server = setup(Installation.underTest(), jaas)
                .config("security.auth_to_local", rules)
                .start()) {
            assertThat(server.log()).contains(complaint).doesNotContain("\tat ");
            assertThatThrownBy(() -> authenticate(server)).hasMessageContaining("DIGEST-MD5");
        }
    }

    @Test
    void fipsModeRefusesAClientsPassword() throws IOException {
        try (ServerProcess server = setup(Installation.underTest(), "Server { DIGEST required user_a=\"b\"; };")
                .config("fips-mode", "true")
                .start()) {
            assertThat(server.log()).contains("fips-mode=true forbids DIGEST-MD5, which section Server of");
            assertThat(saslError(server)).isEqualTo(-115);
        }
    }

    @Test
    void authenticationWorksWithoutARestartOnceTheMissingFileAppears() throws Exception {
        try (ServerProcess server = setup(Installation.underTest(), null).start()) {
            assertThat(server.log()).contains("jaas.conf cannot be used");
            assertThat(saslError(server)).isEqualTo(-115);
            Files.writeString(directory.resolve("jaas.conf"), "Server { " + MODULE + " required user_a=\"b\"; };");
            eventually(
                    Duration.ofSeconds(30), () -> assertThat(saslError(server)).isZero());
            assertThat(authenticate(server)).contains("sasl");
        }
    }

    private static int saslError(ServerProcess server) throws IOException {
        try (RawClient client = RawClient.session(server.port())) {
            return client.call(Op.SASL, Requests.sasl(new byte[0])).err();
        }
    }

    private static String authenticate(ServerProcess server) throws Exception {
        try (Client client = Client.builder(server.connectString())
                .sasl(SaslLogin.password("a", "b"))
                .open()) {
            return client.blocking().whoAmI().toString();
        }
    }
}
