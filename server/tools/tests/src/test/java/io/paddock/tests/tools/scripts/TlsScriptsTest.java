package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The distribution's scripts against a server with a TLS port. */
@Tag("long")
class TlsScriptsTest {

    @TempDir
    private Path folder;

    private final int port = FreePorts.one();
    private Installed paddock;
    private ServerProcess server;
    private Path own;
    private Path trusted;

    @BeforeEach
    void install() throws Exception {
        paddock = Installed.below(folder, "paddock");
        TestAuthority authority = TestAuthority.in(folder.resolve("stores"));
        own = authority.keyStore("app.pem", new CertificateBuilder().subject("CN=app"));
        trusted = authority.trustStore("authority.pem");
        server = ServerSetup.of(Installation.paddock(), folder.resolve("server"))
                .config("secureClientPort", Integer.toString(port))
                .config(
                        "ssl.keyStore.location",
                        authority
                                .keyStore("server.pem", TestAuthority.localhost("CN=server"))
                                .toString())
                .config("ssl.trustStore.location", trusted.toString())
                .start();
    }

    @AfterEach
    void end() throws IOException {
        server.close();
        paddock.close();
    }

    @Test
    void theShellTakesThePropertiesOfZooKeepersClient() throws IOException {
        String stores = "zookeeper.ssl.keyStore.location=" + own + "\nzookeeper.ssl.trustStore.location=" + trusted;
        Path file = Files.writeString(folder.resolve("client.properties"), "zookeeper.client.secure=true\n" + stores);
        assertThat(shell(file, "whoami").out()).contains("x509: CN=app");

        Files.writeString(file, "zookeeper.client.secure=true\n" + stores + ".missing");
        assertThat(shell(file, "whoami").exitCode()).isEqualTo(1);
        assertThat(shell(file, "whoami").err())
                .hasLineCount(1)
                .contains("authority.pem.missing")
                .contains("zookeeper.ssl.trustStore.");

        Files.writeString(file, "");
        // The shell tries again until its timeout has passed.
        Outcome plain = shell(file, "-timeout", "8000", "ls", "/");
        assertThat(plain.exitCode()).isEqualTo(1);
        assertThat(plain.err()).contains("this port requires TLS").doesNotContain("leader");
    }

    @Test
    void statusQueriesATlsPortWithTheStoresInClientJvmFlags() throws IOException {
        Installed.Configured secure = paddock.configured("secure");
        Files.writeString(secure.file(), "dataDir=" + secure.data() + "\nsecureClientPort=" + port + "\n");
        String flags = "-Dzookeeper.ssl.keyStore.location=" + own + " -Dzookeeper.ssl.trustStore.location=" + trusted;
        Outcome status = paddock.zkServer(
                Map.of("CLIENT_JVMFLAGS", flags), "status", secure.file().toString());
        assertThat(status.out()).endsWith("Mode: standalone\n");
    }

    /** Each variable has flags with which a probe's JVM does not start, and the stores come from a variable and from a file. */
    @Test
    void probesTakeTheServersStoresButNotItsHeapPortsOrLogs() throws IOException {
        Installed.Configured secure = paddock.configured("secure");
        Files.writeString(
                secure.file(),
                "dataDir=" + secure.data() + "\nsecureClientPortAddress=localhost\nsecureClientPort=" + port + "\n");
        Path spaced = Files.copy(trusted, folder.resolve("trusted -Xms store.pem"));
        Path options = Files.writeString(
                folder.resolve("options"),
                "-Xms2g -Dcom.sun.management.jmxremote.port=" + port + "\n\"-Dzookeeper.ssl.key\\\n  Store.location="
                        + own + "\"\n");
        Map<String, String> variables = Map.of(
                "ZOO_CONF_DIR",
                secure.file().getParent().toString(),
                "TMPDIR",
                folder.toString(),
                "JVMFLAGS",
                "-Xms2g -javaagent:missing.jar -Xlog:gc:file=" + folder + "/missing/gc.log @" + options,
                "JAVA_TOOL_OPTIONS",
                "-XX:InitialHeapSize=2g -Dzookeeper.ssl.trustStore.location='" + spaced + "'",
                "JDK_JAVA_OPTIONS",
                "--add-opens java.base/java.lang=ALL-UNNAMED \"-XX:+UseZGC\" -XX:+UseG1GC",
                "_JAVA_OPTIONS",
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
        Outcome status = paddock.zkServer(variables, "status", secure.file().toString());
        assertThat(status.out()).as("%s", status).endsWith("Mode: standalone\n");
        Outcome probe = paddock.run(variables, paddock.home().resolve("deploy/container/probe.sh"), "serving");
        assertThat(probe.exitCode()).as("%s", probe).isZero();
    }

    @Test
    void statusOfAMemberWithoutQuorumDoesNotBlameWorkingStores() throws IOException {
        Installed.Configured member = paddock.configured("member");
        Files.writeString(Files.createDirectories(member.data()).resolve("myid"), "1");
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + member.data(),
                "initLimit=10\nsyncLimit=5\nadmin.enableServer=false",
                "secureClientPortAddress=127.0.0.1\nsecureClientPort=" + member.port(),
                "ssl.keyStore.location=" + own.resolveSibling("server.pem"),
                "ssl.trustStore.location=" + trusted));
        for (int id = 1; id <= 3; id++) {
            lines.add("server." + id + "=127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one());
        }
        Files.write(member.file(), lines);
        String flags = "-Dzookeeper.ssl.keyStore.location=" + own + " -Dzookeeper.ssl.trustStore.location=" + trusted;
        Map<String, String> variables = Map.of("CLIENT_JVMFLAGS", flags);
        assertThat(paddock.zkServer(variables, "start", member.file().toString())
                        .exitCode())
                .isZero();
        Outcome status = paddock.zkServer(variables, "status", member.file().toString());
        assertThat(status.err()).contains("not currently serving");
        assertThat(status.out()).doesNotContain("trust store");
    }

    @Test
    void toolsWithoutStoresNameTlsAndNotTheQuorum() throws IOException {
        Installed.Configured member = paddock.configured("member");
        Files.writeString(
                member.file(),
                "dataDir=" + member.data() + "\nsecureClientPort=" + port + "\nserver.1=127.0.0.1:1:2\n");
        Outcome backup = paddock.run(
                Map.of(),
                paddock.script("zkBackup.sh"),
                "--config",
                member.file().getParent().toString(),
                "take",
                folder.resolve("backup").toString());
        assertThat(backup.exitCode()).isEqualTo(1);
        assertThat(backup.err())
                .contains("not in the trust store", "zookeeper.ssl.trustStore.location", "CLIENT_JVMFLAGS")
                .doesNotContain("quorum");
        assertThat(paddock.zkServer("status", member.file().toString()).out()).contains("CLIENT_JVMFLAGS");

        assertThatThrownBy(() -> FourLetterWord.ask("localhost", port, "srvr"))
                .hasMessageContaining("this port requires TLS");
    }

    @Test
    void aBackupTakesItsStoresFromTheClientConfiguration() throws IOException {
        Installed.Configured member = paddock.configured("member");
        Path data;
        try (Stream<Path> files = Files.walk(folder.resolve("server"))) {
            data = files.filter(file -> file.endsWith("snapshot.0"))
                    .findFirst()
                    .orElseThrow()
                    .getParent()
                    .getParent();
        }
        // Only a member's backup needs the server's response.
        Files.writeString(
                member.file(), "dataDir=" + data + "\nsecureClientPort=" + port + "\nserver.1=127.0.0.1:1:2\n");
        Path stores = Files.writeString(
                folder.resolve("client.properties"),
                "zookeeper.ssl.keyStore.location=" + own + "\nzookeeper.ssl.trustStore.location=" + trusted);
        Outcome backup = paddock.run(
                Map.of("ZOOCFGDIR", member.file().getParent().toString()),
                paddock.script("paddock"),
                "backup",
                "take",
                folder.resolve("backup").toString(),
                "--client-configuration",
                stores.toString());
        assertThat(backup.out()).as("%s", backup).startsWith("Began ");
    }

    private Outcome shell(Path configuration, String... command) throws IOException {
        Stream<String> options =
                Stream.of("-server", "localhost:" + port, "-client-configuration", configuration.toString());
        String[] all = Stream.concat(options, Stream.of(command)).toArray(String[]::new);
        return paddock.run(Map.of(), paddock.script("zkCli.sh"), all);
    }
}
