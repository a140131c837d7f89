package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code diff} with a second ensemble. A znode that only one identity can read shows whether the server got those credentials. */
@Timeout(240)
@Tag("long")
class OtherEnsembleTest {

    private static final String JAAS = """
            Server { MODULE required user_ann="secret"; };
            Client { MODULE required username="ann" password="secret"; };
            """.replace("MODULE", "org.apache.zookeeper.server.auth.DigestLoginModule");

    @TempDir
    Path directory;

    @Test
    void passwordsReachOnlyTheEnsembleThatTheyWereGivenFor() throws Exception {
        String jaas = "-Djava.security.auth.login.config=" + Files.writeString(directory.resolve("jaas.conf"), JAAS);
        try (ServerProcess own = withSasl(Installation.paddock(), "own", jaas);
                ServerProcess other = withSasl(Installation.apache(), "other", jaas)) {
            Map<String, AccessList> readers = Map.of(
                    "/digest", AccessList.empty().digest("bob", "secret", Acl.ALL),
                    "/sasl", AccessList.empty().id("sasl", "ann", Acl.ALL));
            create(own, readers);
            create(other, readers);
            String remote = "zk://" + other.connectString();
            List<String> ownCredentials =
                    List.of(jaas, "-Dzookeeper.sasl.clientconfig=Client", "-Dpaddock.shell.auth=digest bob:secret");
            String given = configuration("addauth=digest bob:secret", "zookeeper.sasl.clientconfig=Client");

            Outcome anonymous = diff(own, ownCredentials, "/app", remote + "/app");
            assertThat(anonymous.err().lines().filter(line -> line.startsWith("Insufficient")))
                    .containsExactly(
                            "Insufficient permission : " + remote + "/app/digest",
                            "Insufficient permission : " + remote + "/app/sasl");
            assertThat(anonymous.exitCode()).isEqualTo(2);

            assertThat(diff(own, List.of(jaas, "-Dzookeeper.sasl.client=false"), given, remote + "/app", "/app")
                            .err())
                    .startsWith("Insufficient permission : /app/digest\nInsufficient permission : /app/sasl\n");
            assertThat(diff(own, ownCredentials, given, "/app", remote + "/app"))
                    .isEqualTo(new Outcome(0, "", ""));
            assertThat(diff(own, List.of(), given, remote + "/app", "zk://" + own.connectString() + "/app")
                            .err())
                    .contains("exactly one side");

            String ownJaas =
                    configuration("java.security.auth.login.config=other.jaas", "zookeeper.sasl.clientconfig=Client");
            Outcome refused = diff(own, ownCredentials, ownJaas, "/app", remote + "/app");
            assertThat(refused.err()).contains("the shell has only one JAAS file");
            assertThat(refused.exitCode()).isEqualTo(2);
        }
    }

    @Test
    void theClientCertificateStaysWithItsEnsemble() throws Exception {
        TestAuthority authority = TestAuthority.in(directory);
        Path trusted = authority.trustStore("ca.p12");
        int port = FreePorts.one();
        try (ServerProcess server = ServerSetup.of(Installation.paddock(), directory.resolve("server"))
                .config("secureClientPort", "" + port)
                .config("secureClientPortAddress", "127.0.0.1")
                .config("ssl.clientAuth", "want")
                .config(
                        "ssl.keyStore.location",
                        "" + authority.keyStore("server.p12", TestAuthority.localhost("CN=server")))
                .config("ssl.keyStore.password", TestAuthority.PASSWORD)
                .config("ssl.trustStore.location", "" + trusted)
                .config("ssl.trustStore.password", TestAuthority.PASSWORD)
                .start()) {
            create(server, Map.of("/x509", AccessList.empty().id("x509", "CN=ann", Acl.ALL)));
            Path ann = authority.keyStore("ann.p12", TestAuthority.localhost("CN=ann"));
            List<String> trust = List.of(
                    "zookeeper.client.secure=true",
                    "zookeeper.ssl.trustStore.location=" + trusted,
                    "zookeeper.ssl.trustStore.password=" + TestAuthority.PASSWORD);
            List<String> all = new ArrayList<>(trust);
            for (String prefix : List.of("zookeeper.ssl.keyStore.location=", "javax.net.ssl.keyStore=")) {
                all.add(prefix + ann);
            }
            for (String prefix : List.of("zookeeper.ssl.keyStore.password=", "javax.net.ssl.keyStorePassword=")) {
                all.add(prefix + TestAuthority.PASSWORD);
            }
            List<String> system = all.stream().map(property -> "-D" + property).toList();
            String secure = "127.0.0.1:" + port;
            String remote = "zk://" + secure + "/app";

            assertThat(diff(secure, system, configuration(trust.toArray(String[]::new)), "/app", remote)
                            .err())
                    .startsWith("Insufficient permission : " + remote + "/x509\n");
            assertThat(diff(secure, system, "/app", "zk://" + server.connectString() + "/app")
                            .err())
                    .startsWith("Insufficient permission : zk://");
            assertThat(diff(secure, system, configuration(all.toArray(String[]::new)), "/app", remote))
                    .isEqualTo(new Outcome(0, "", ""));
        }
    }

    private ServerProcess withSasl(Installation installation, String name, String jaas) throws IOException {
        return ServerSetup.of(installation, directory.resolve(name))
                .config("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .property("zookeeper.fips-mode", "false")
                .jvm(jaas)
                .start();
    }

    private static void create(ServerProcess server, Map<String, AccessList> children) throws InterruptedException {
        try (Client client = Client.open(server.connectString())) {
            client.blocking().create(NewNode.persistent("/app"));
            for (Map.Entry<String, AccessList> child : children.entrySet()) {
                client.blocking()
                        .create(NewNode.persistent("/app" + child.getKey())
                                .acl(child.getValue().toList()));
            }
        }
    }

    private String configuration(String... lines) throws IOException {
        return "--other-configuration=" + Files.write(Files.createTempFile(directory, "other", ""), List.of(lines));
    }

    private static Outcome diff(ServerProcess own, List<String> properties, String... arguments) throws IOException {
        return diff(own.connectString(), properties, arguments);
    }

    private static Outcome diff(String own, List<String> properties, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(ShellKind.PADDOCK.command());
        command.addAll(1, properties);
        command.addAll(List.of("-q", "-server", own, "diff"));
        return Program.of(command, List.of(arguments)).run();
    }
}
