package io.paddock.tests.tools.command;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.tools.attach.VirtualMachine;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.management.Attribute;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code paddock reload} with servers that run as processes. */
@Timeout(240)
@Tag("long")
class ReloadTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private ServerProcess server;
    private Path config;
    private Path logback;
    private String original;
    private String shipped;
    private int adminPort;

    @AfterEach
    void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void limitsFollowTheFileAndApplyToExistingConnections() throws Exception {
        start(setup -> setup.config("maxBatchSize", "5")
                .config("maxClientCnxns", "70")
                .property("zookeeper.maxBatchSize", "7"));
        assertThat(reload().expectExit(0)).endsWith(": no changes\n");
        try (Client client = Client.open(server.connectString())) {
            client.blocking().exists("/");
            setThroughJmx("MaxSessionTimeout", 77_000);
            Files.writeString(config, original.replaceAll("(?m)^(maxBatchSize|maxClientCnxns)=.*", ""));
            append(config, "maxRequestsPerSecondPerAddress=20");

            String plan = reload("--dry-run").expectExit(0);
            assertThat(plan)
                    .contains(
                            "maxClientCnxns: 70 -> 60 (default)\n",
                            "maxSessionTimeout: 77000 (set through JMX) -> ",
                            "maxBatchSize: 5 -> 7 (system property)\n",
                            "maxRequestsPerSecondPerAddress: 0 -> 20\n");
            assertThat(server.ask("conf")).contains("maxClientCnxns=70", "maxSessionTimeout=77000");
            assertThat(server.ask("mntr")).contains("holds_for_rate_limit\t0\n");

            assertThat(reload().expectExit(0).lines().skip(1))
                    .containsExactlyElementsOf(
                            plan.lines().filter(line -> line.startsWith(" ")).toList());
            assertThat(server.ask("conf")).contains("maxClientCnxns=60").doesNotContain("77000");
            assertThat(Http.get(url("sysp")).body()).containsPattern("zookeeper.maxBatchSize\" ?: ?\"7\"");
            eventually(LIMIT, () -> {
                for (int i = 0; i < 40; i++) {
                    client.blocking().exists("/");
                }
                assertThat(server.ask("mntr")).doesNotContain("holds_for_rate_limit\t0\n");
            });

            Files.writeString(config, original);
            assertThat(reload("--json").expectExit(0))
                    .contains("{\"key\":\"maxRequestsPerSecondPerAddress\",\"from\":\"20\",\"to\":\"0\","
                            + "\"origin\":\"default\",\"replaces_jmx\":false}");
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }

    @Test
    void anErrorInEitherFileChangesNothingAndNoReportShowsASecret() throws Exception {
        start(setup -> setup.config("audit.enable", "true"));
        String debug = shipped.replace("<root level=\"INFO\"", "<root level=\"DEBUG\"");
        Files.writeString(logback, debug);
        for (String line : List.of(
                "maxRequestsPerSecondPerAddress=1O0",
                "enforceQuota=yes",
                "tickTime=fast",
                "tickTime=2000\\\nssl.keyStore.password=sesame",
                "tickTime=2000\\\nssl.keyStore.password: sesame",
                "tickTime=2000\\\nssl.keyStore.password sesame",
                "tickTime=2000\\\nsyncLimit=5\\\nssl.keyStore.password=sesame")) {
            Files.writeString(config, original + "\nmaxClientCnxns=9\n" + line + "\n");
            assertThat(reload().expectExit(1))
                    .contains("Nothing was changed", config + ":", line.substring(0, 8))
                    .doesNotContain("sesame");
        }
        Files.writeString(config, original + "\nmaxClientCnxns=9\nconnection_throttle_fill_count=-1\n");
        assertThat(reload().expectExit(1)).contains("Nothing was changed", "fill_count cannot be -1");
        Files.writeString(config, original + "\nmaxClientCnxns=9\n");
        for (String broken : List.of(
                debug.replace("</configuration>", ""),
                debug.replace("\"DEBUG\"", "\"WARNING\""),
                debug.replace("\"DEBUG\"", "\"WARN\""), // It would drop the audit lines.
                debug.replace("ref=\"CONSOLE\"", "ref=\"MISSING\""))) {
            Files.writeString(logback, broken);
            assertThat(reload().expectExit(1)).contains("Nothing was changed", logback.toString());
        }
        Files.delete(logback);
        assertThat(reload().expectExit(1)).contains("Nothing was changed", logback.toString());

        Files.writeString(logback, shipped);
        Files.writeString(config, original);
        assertThat(reload().expectExit(0)).endsWith(": no changes\n");

        append(config, "ssl.keyStore.password=sesame\ntickTime=100\nmaxClientCnxs=sesame");
        for (int i = 0; i < 2; i++) {
            assertThat(reload().expectExit(3))
                    .contains(": no changes", "restart: ssl.keyStore.password\n", "restart: tickTime\n")
                    .contains("did you mean maxClientCnxns?")
                    .doesNotContain("sesame");
        }
        assertThat(server.log()).doesNotContain("sesame", " - DEBUG ");
    }

    @Test
    void logLevelsChangeAndAppendersStay() throws Exception {
        start(setup -> setup);
        String debug = shipped.replace("<root ", "<logger name='org.apache.zookeeper' level='DEBUG'/><root ");
        Files.writeString(logback, debug);
        assertThat(reload("--dry-run").expectExit(0)).contains("logger io.paddock: INHERITED -> DEBUG\n");
        assertThat(server.log()).doesNotContain(" - DEBUG ");

        Files.writeString(logback, debug.replace("%m%n", "other %m%n").replace("threshold:-TRACE", "threshold:-INFO"));
        assertThat(reload().expectExit(3))
                .contains("INHERITED -> DEBUG", "Needs a restart: log appenders", "drops lines below INFO");
        server.ask("ruok");
        server.awaitLog(LIMIT, "Processing ruok command");
        assertThat(server.log()).doesNotContain("] - other ");

        Files.writeString(logback, shipped.replace("<root ", "<propertiesConfigurator file='a.properties'/><root "));
        assertThat(reload().expectExit(3)).contains("no changes", "only a start evaluates");
        Files.writeString(logback, shipped);
        assertThat(reload().expectExit(0)).contains("logger io.paddock: DEBUG -> INHERITED (default)\n");
    }

    @Test
    void onlyAnOperatorMayReloadAndSetquotaWarnsUntilQuotasAreEnforced() throws Exception {
        start(setup -> setup);
        try (Client client = Client.open(server.connectString())) {
            client.blocking().create(NewNode.persistent("/app"));
            assertThat(setQuota("-n").err()).doesNotContain("enforce");
            Outcome unenforced = setQuota("-N");
            assertThat(unenforced.err()).contains("does not enforce hard quotas");
            assertThat(unenforced.expectExit(0)).doesNotContain("enforce");
            client.blocking().create(NewNode.persistent("/app/a"));

            append(config, "enforceQuota=true");
            assertThat(Http.post(url("reload")).statusCode()).isEqualTo(401);
            assertThat(Http.get(url("reload"), "Authorization", SuperUser.AUTH).statusCode())
                    .isEqualTo(405);
            assertThat(Http.post(url("reload?dry_run=yes"), "Authorization", SuperUser.AUTH)
                            .statusCode())
                    .isEqualTo(400);
            assertThat(reload().expectExit(0)).contains("enforceQuota: false -> true\n");

            assertThatThrownBy(() -> client.blocking().create(NewNode.persistent("/app/b")))
                    .hasMessageContaining("the quota would be exceeded");
            assertThat(setQuota("-N").err()).doesNotContain("enforce");
        }
    }

    @Test
    void eachServerReportsAndAReconfigurationNeedsNoRestart() throws Exception {
        List<Installation> members = List.of(Installation.paddock(), Installation.paddock(), Installation.paddock());
        try (TestEnsemble ensemble = TestEnsemble.of(
                folder, members, 0, setup -> setup.reconfigurable().superUser())) {
            ensemble.start(LIMIT);
            String all = ensemble.connectString();
            assertThat(reloadAt(all).expectExit(0)).contains("server 1: no changes", "server 3: no changes");

            String observer = ensemble.memberLine(3, "observer");
            shell(
                            ensemble.server(1),
                            "--auth-file",
                            Files.writeString(folder.resolve("auth"), SuperUser.AUTH)
                                    .toString(),
                            "reconfig",
                            "-add",
                            observer)
                    .expectExit(0);
            ensemble.awaitMode(3, "observer", LIMIT);
            Path first = ensemble.directoryOf(1).resolve("zoo.cfg");
            eventually(LIMIT, () -> assertThat(reloadAt(all).expectExit(0)).doesNotContain("restart"));

            ensemble.server(2).kill();
            eventually(LIMIT, () -> assertThat(ensemble.server(1).ask("srvr")).contains("not currently serving"));
            append(first, "maxClientCnxns=9");
            assertThat(reloadAt(all).expectExit(3))
                    .contains(
                            "server 1: changed",
                            " -> 9\n",
                            "server 2: failed",
                            "Cannot connect",
                            "server 3: no changes");
        }
    }

    @Test
    void aZooKeeperServerIsNamedAndGetsNoUnknownCommandFromSetquota() throws Exception {
        server = ServerSetup.of(Installation.apache(), folder).start();
        assertThat(reload().expectExit(1)).contains("runs ZooKeeper");

        shell(server, "create", "/app").expectExit(0);
        assertThat(setQuota("-N").err()).doesNotContain("enforce");
        assertThat(server.log()).doesNotContain("Len error");
    }

    private void start(UnaryOperator<ServerSetup> more) throws IOException {
        shipped = Files.readString(Installation.repository().resolve("conf/logback.xml"));
        logback = Files.writeString(folder.resolve("logback.xml"), shipped);
        adminPort = FreePorts.one();
        server = more.apply(ServerSetup.of(Installation.paddock(), folder)
                        .shortLived()
                        .superUser()
                        .adminServer(adminPort)
                        .property("logback.configurationFile", logback.toString()))
                .start();
        config = folder.resolve("zoo.cfg");
        original = Files.readString(config);
        eventually(LIMIT, () -> assertThat(server.ask("peer")).contains("AdminServer: "));
    }

    private String url(String command) {
        return "http://127.0.0.1:" + adminPort + "/commands/" + command;
    }

    private Outcome reload(String... options) throws InterruptedException {
        return reloadAt(server.connectString(), options);
    }

    private static Outcome reloadAt(String servers, String... options) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("reload", "--server", servers));
        arguments.addAll(List.of(options));
        return InProcess.paddock(Map.of("ZOO_AUTH", SuperUser.AUTH), arguments.toArray(String[]::new));
    }

    private Outcome setQuota(String option) throws IOException {
        return shell(server, "setquota", option, "1", "/app");
    }

    private Outcome shell(ServerProcess at, String... arguments) throws IOException {
        List<Object> command = new ArrayList<>(List.of(
                Installation.repository().resolve("server/target/paddock/bin/paddock"),
                "shell",
                "--server",
                at.connectString()));
        command.addAll(List.of(arguments));
        return Program.of(command.toArray()).env("ZOO_LOG_DIR", folder).run();
    }

    @SuppressWarnings("BanJNDI") // The address is that of the test's own server.
    private void setThroughJmx(String attribute, int value) throws Exception {
        VirtualMachine jvm = VirtualMachine.attach(Long.toString(server.pid()));
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()))) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            beans.setAttribute(
                    new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port" + server.port()),
                    new Attribute(attribute, value));
        } finally {
            jvm.detach();
        }
    }

    private static void append(Path file, String lines) throws IOException {
        Files.writeString(file, "\n" + lines + "\n", StandardOpenOption.APPEND);
    }
}
