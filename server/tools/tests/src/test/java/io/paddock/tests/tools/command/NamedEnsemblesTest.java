package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.PrivateFiles;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.tests.tools.scripts.Installed;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Selecting an ensemble by its name. The property: a server receives exactly the credentials that were meant for it, and no password appears
 * in a command line, the output or a log. Each source of credentials has its own marker, and relays record what the servers receive.
 */
@Timeout(240)
class NamedEnsemblesTest {

    private static final String PROD = "secret-of-prod";
    private static final String STAGING = "secret-of-staging";
    private static final String VARIABLE = "secret-of-variable";
    private static final String OPTION = "secret-of-option";

    /** SASL sends only the user's name in plaintext. */
    private static final String JVM_SASL = "sasluser-of-jvm";

    private static final String FILE_SASL = "sasluser-of-file";
    private static final List<String> PASSWORDS = List.of(PROD, STAGING, VARIABLE, OPTION);

    @TempDir
    static Path directory;

    private static ServerProcess server;
    private static RecordingRelay prod;
    private static RecordingRelay staging;
    private static Installed installed;
    private static Path authFile;
    private static Path commandLines;
    private static Map<String, String> environment;

    /** The property concerns addresses, so one server can stand behind both. */
    @BeforeAll
    static void start() throws IOException {
        Path jaas = jaas("jvm.jaas", JVM_SASL);
        server = ServerSetup.of(Installation.paddock(), directory.resolve("server"))
                .config(SuperUser.KEY, AclEntry.digest(0, "super", PROD).id())
                .config("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .property("zookeeper.fips-mode", "false")
                .jvm("-Djava.security.auth.login.config=" + jaas)
                .start();
        prod = new RecordingRelay(server.port());
        staging = new RecordingRelay(server.port());
        name("prod", "servers=" + prod.address(), "addauth=digest super:" + PROD);
        name("staging", "servers=" + staging.address(), "addauth=digest super:" + STAGING);
        name("open", "servers=" + prod.address());
        name("sasl", "servers=" + prod.address(), "java.security.auth.login.config=" + jaas("own.jaas", FILE_SASL));
        authFile = Files.writeString(directory.resolve("option.auth"), "digest super:" + OPTION);
        installed = Installed.below(directory);
        commandLines = Files.createFile(directory.resolve("command-lines"));
        Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
        Files.writeString(
                java, "#!/bin/sh\necho \"$@\" >>'%s'\nexec '%s' \"$@\"\n".formatted(commandLines, Program.JAVA));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        environment = Map.of(
                "XDG_CONFIG_HOME",
                directory.toString(),
                "ZOO_AUTH",
                "digest super:" + VARIABLE,
                "CLIENT_JVMFLAGS",
                "-Djava.security.auth.login.config=jvm.jaas -Dzookeeper.sasl.clientconfig=Client",
                "JAVA_HOME",
                directory.resolve("java").toString());
    }

    @AfterAll
    static void stop() throws IOException {
        prod.close();
        staging.close();
        server.close();
        installed.close();
    }

    private static Path jaas(String name, String user) throws IOException {
        return Files.writeString(directory.resolve(name), """
                Server { MODULE required user_%s="p" user_%s="p"; };
                Client { MODULE required username="%s" password="p"; };
                """.formatted(JVM_SASL, FILE_SASL, user)
                .replace("MODULE", "org.apache.zookeeper.server.auth.DigestLoginModule"));
    }

    private static void name(String name, String... lines) throws IOException {
        Path ensembles = Files.createDirectories(directory.resolve("paddock/ensembles"));
        Files.write(PrivateFiles.createFile(ensembles.resolve(name + ".properties")), List.of(lines));
    }

    private static Map<String, String> withVariable(String name) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("PADDOCK_ENSEMBLE", name);
        return variables;
    }

    private static Outcome paddock(String variable, String line) throws InterruptedException {
        prod.take();
        staging.take();
        return InProcess.paddock(withVariable(variable), arguments(line));
    }

    private static Outcome script(String variable, String script, String line) throws IOException {
        prod.take();
        staging.take();
        return installed.run(withVariable(variable), installed.script(script), arguments(line));
    }

    private static String[] arguments(String line) {
        return Stream.of(line.strip().split(" +"))
                .map(word -> switch (word) {
                    case "PROD" -> prod.address();
                    case "STAGING" -> staging.address();
                    case "AUTH" -> authFile.toString();
                    case "DIR" -> directory.toString();
                    default -> word;
                })
                .toArray(String[]::new);
    }

    private static void assertReceived(Object call, Outcome outcome, List<String> atProd, List<String> atStaging)
            throws IOException {
        assertThat(markersIn(prod.take())).as("prod, %s: %s", call, outcome).isEqualTo(atProd);
        assertThat(markersIn(staging.take()))
                .as("staging, %s: %s", call, outcome)
                .isEqualTo(atStaging);
        assertThat(outcome.out() + outcome.err() + Files.readString(commandLines) + server.log())
                .doesNotContain(PASSWORDS);
    }

    private static List<String> markersIn(String bytes) {
        return Stream.concat(PASSWORDS.stream(), Stream.of(JVM_SASL, FILE_SASL))
                .filter(bytes::contains)
                .toList();
    }

    @Test
    @Tag("long")
    void everyWayToSelectAnEnsembleSendsOnlyItsCredentials() throws Exception {
        for (String command : List.of("limit", "history /", "doctor")) {
            for (String variable : List.of("", "prod", "staging", "open")) {
                for (String option : List.of("", "prod", "open")) {
                    for (String more : List.of("", "--server PROD", "--auth-file AUTH")) {
                        String name = option.isEmpty() && !more.contains("--server") ? variable : option;
                        if (name.isEmpty() && !more.contains("--server")) {
                            continue; // The local server.
                        }
                        List<String> meant = more.contains("--auth-file")
                                ? List.of(OPTION)
                                : switch (name) {
                                    case "" -> List.of(VARIABLE);
                                    case "open" -> List.of();
                                    default -> List.of("secret-of-" + name);
                                };
                        String line = command + (option.isEmpty() ? " " : " --ensemble " + option + " ") + more;
                        Outcome outcome = paddock(variable, line);
                        boolean isStaging = name.equals("staging");
                        assertReceived(
                                List.of(variable, line),
                                outcome,
                                isStaging ? List.of() : meant,
                                isStaging ? meant : List.of());
                        assertThat(outcome.err().startsWith("Ensemble: " + name + " ("))
                                .isEqualTo(!name.isEmpty());
                    }
                }
            }
        }
    }

    @Test
    void theUserLearnsThatTheCredentialsInTheEnvironmentAreIgnored() throws Exception {
        Outcome refused = paddock("open", "reload --dry-run");
        assertThat(refused.err()).contains("ZOO_AUTH does not apply");
        assertThat(refused.out()).contains("open.properties").doesNotContain("ZOO_AUTH='");
    }

    @Test
    void noAdviceNamesCredentialsThatTheEnsembleIgnores() throws Exception {
        try (Client client = Client.builder(prod.address()).open()) {
            client.blocking().create(NewNode.persistent("/closed").acl(List.of(new Acl(Acl.ADMIN, AuthId.ANYONE))));
        }
        assertThat(paddock("open", "doctor").out())
                .contains("may not read these znodes", "open.properties")
                .doesNotContain("ZOO_AUTH=");
    }

    @Test
    void anInvalidOptionOfTheShellKeepsTheCommandFromANamedEnsemble() throws Exception {
        for (String line : List.of(
                "zkCli.sh --server=" + staging.address() + " ls /",
                "zkCli.sh ls / --ensemble=staging",
                "paddock shell -ensemble=staging ls /")) {
            String[] call = line.split(" ", 2);
            Outcome outcome = script("prod", call[0], call[1]);
            assertThat(outcome.exitCode()).as(line).isNotZero();
            assertThat(outcome.out()).as(line).doesNotContain("[zookeeper", "zookeeper]");
            assertThat(outcome.err()).as(line).doesNotContain("ignored");
        }
    }

    @Test
    void aSavedPlanOfPaddockNamesItsEnsemble() throws Exception {
        try (Client client = Client.builder(prod.address()).open()) {
            client.blocking().create(NewNode.persistent("/saved"));
            long zxid = client.blocking().exists("/saved").orElseThrow().czxid() + 1;
            client.blocking().delete("/saved", -1);
            String restore = "restore-subtree /saved --before 0x" + Long.toHexString(zxid);
            for (String line : List.of("reload --dry-run", restore)) {
                Outcome plan = paddock("prod", line);
                assertThat(plan.out()).as("%s", plan).startsWith("Ensemble: prod (" + prod.address() + ")\n");
                assertThat(plan.err()).doesNotContain("Ensemble: ");
                assertThat(paddock("prod", line + " --json").out())
                        .startsWith("{")
                        .contains("\"ensemble\":\"prod\"");
            }
        }
    }

    @Test
    void thePrintedUndrainCommandWorksWithOnlyTheName() throws Exception {
        String undrain = "undrain --ensemble prod --server " + prod.address();
        paddock("", "drain --ensemble prod").expectExit(0);
        try {
            assertThat(paddock("prod", "status").out()).contains("paddock " + undrain + ".");
            assertThat(paddock("prod", "doctor").out()).contains(undrain).doesNotContain("undrain --server");
        } finally {
            paddock("", undrain).expectExit(0);
        }
    }

    @Test
    void aServerOfAnotherEnsembleIsRefused() throws Exception {
        Outcome outcome = paddock("", "sessions --ensemble prod --server STAGING");
        assertThat(outcome.err()).contains("is not a server of the ensemble prod");
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(prod.take() + staging.take()).isEmpty();
    }

    @Test
    void commandsForThisMachineIgnoreTheVariable() throws Exception {
        Map<String, String> variables = withVariable("missing");
        Path config = installed.configured("local", "admin.enableServer=false").file();
        variables.put("PADDOCK_CONFIG", config.toString());
        List<String> local = List.of(
                "drain",
                "undrain",
                "shed 1",
                "recover --join",
                "history / --dir DIR",
                "restore-subtree /a --before 0x1 --dir DIR",
                "doctor PROD --skip-znodes",
                "sessions --config DIR",
                "--config DIR sessions");
        for (String line : local) {
            assertThat(InProcess.merged(variables, arguments(line)).out())
                    .as(line)
                    .doesNotContain("no ensemble missing", "Unknown option", "Missing required");
        }
        for (String line : List.of("status", "transfer", "doctor", "lock /a", "member switch --voters 1")) {
            assertThat(InProcess.merged(variables, arguments(line)).out()).contains("no ensemble missing");
        }
    }

    @Test
    @Tag("long")
    void theScriptsSendOnlyTheCredentialsThatWereMeant() throws Exception {
        record Call(String variable, String script, String line, List<String> atProd, List<String> atStaging) {}
        List<String> none = List.of();
        String both = "-v diff ensemble://staging/zookeeper ensemble://open/zookeeper";
        for (Call call : List.of(
                new Call("prod", "paddock", "reload --dry-run", List.of(PROD), none),
                new Call("staging", "paddock", "--ensemble=open doctor", none, none),
                new Call("sasl", "paddock", "reload --dry-run", List.of(FILE_SASL), none),
                new Call("open", "paddock", "shell ls /", none, none),
                new Call("staging", "paddock", "shell --ensemble prod --auth-file AUTH ls /", List.of(OPTION), none),
                new Call("prod", "paddock", "shell --server STAGING ls /", none, List.of(VARIABLE, JVM_SASL)),
                new Call("prod", "zkCli.sh", "-server STAGING ls /", none, List.of(JVM_SASL)),
                new Call("staging", "zkCli.sh", "--ensemble=sasl ls /", List.of(FILE_SASL), none),
                new Call("prod", "zkCli.sh", "connect STAGING", null, none),
                new Call("open", "zkCli.sh", both, none, List.of(STAGING)),
                new Call("prod", "paddock", "shell " + both, List.of(PROD), List.of(STAGING)))) {
            Outcome outcome = script(call.variable(), call.script(), call.line());
            if (call.atProd() == null) {
                assertThat(outcome.err()).contains("is not a server of the ensemble prod");
                assertThat(staging.take()).isEmpty();
            } else {
                assertReceived(call, outcome, call.atProd(), call.atStaging());
            }
        }
        assertThat(commandLines).content().contains("PaddockMain", "cli.Main");
    }

    @Test
    @Tag("long")
    void aConfigurationDirectoryDisablesTheVariableInTheScripts() throws Exception {
        Path config = Files.createDirectory(directory.resolve("conf"));
        Files.writeString(
                config.resolve("zoo.cfg"), "dataDir=d\nclientPortAddress=127.0.0.1\nclientPort=" + server.port());
        Files.writeString(config.resolve("zookeeper-env.sh"), "export PADDOCK_ENSEMBLE=missing\n");
        assertThat(script("missing", "paddock", "status --config conf").out()).contains("HEALTHY");
        assertThat(script("missing", "paddock", "shell --config conf -q ls /").out())
                .contains("zookeeper");
    }

    @Test
    @Tag("long")
    void aPlanNamesItsEnsemble() throws Exception {
        assertThat(script("prod", "zkCli.sh", "create /plan").exitCode()).isZero();
        assertThat(script("prod", "zkCli.sh", "-q cp --dry-run /plan /copy").out())
                .startsWith("Ensemble: prod (" + prod.address() + ")\nadded /copy");
        assertThat(script("staging", "zkCli.sh", "--json find /plan --older 1d --delete --dry-run")
                        .out())
                .startsWith("{\"ensemble\":\"staging\",\"servers\":\"" + staging.address() + "\"}\n");
    }

    @Test
    @Tag("long")
    void anOperatorWithACertificateNeedsOnlyTheName() throws Exception {
        TestAuthority authority = TestAuthority.in(directory);
        Path trusted = authority.trustStore("ca.p12");
        Path keys = authority.keyStore("server.p12", TestAuthority.localhost("CN=server"));
        authority.keyStore("admin.p12", TestAuthority.localhost("CN=admin"));
        List<String> addresses = new ArrayList<>();
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory.resolve("tls"), setup -> {
            int port = FreePorts.one();
            addresses.add("127.0.0.1:" + port);
            setup.config("secureClientPort", "" + port)
                    .config("secureClientPortAddress", "127.0.0.1")
                    .config("X509AuthenticationProvider.superUser", "CN=admin")
                    .config("ssl.keyStore.location", "" + keys)
                    .config("ssl.keyStore.password", TestAuthority.PASSWORD)
                    .config("ssl.trustStore.location", "" + trusted)
                    .config("ssl.trustStore.password", TestAuthority.PASSWORD);
        })) {
            ensemble.start(Duration.ofSeconds(90));
            name(
                    "tls",
                    "servers=" + String.join(",", addresses),
                    "zookeeper.client.secure=true",
                    "zookeeper.ssl.keyStore.location=../../admin.p12",
                    "zookeeper.ssl.keyStore.password=" + TestAuthority.PASSWORD,
                    "zookeeper.ssl.trustStore.location=../../ca.p12",
                    "zookeeper.ssl.trustStore.password=" + TestAuthority.PASSWORD);
            long next = ensemble.othersThan(ensemble.leader()).getFirst();

            assertThat(script("tls", "paddock", "shell -waitforconnection whoami")
                            .out())
                    .contains("x509: CN=admin");
            assertThat(paddock("", "drain --ensemble tls").err()).contains("Add --server with one address");
            for (String line : List.of(
                    "limit",
                    "reload --dry-run",
                    "undrain --ensemble tls --server " + addresses.get(1),
                    "transfer " + next)) {
                Outcome outcome = paddock("tls", line);
                assertThat(outcome.exitCode()).as("%s", outcome).isZero();
            }
            ensemble.awaitMode(next, "leader", Duration.ofSeconds(60));
        }
    }
}
