package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.tests.tools.scripts.Installed;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of the previous release against an ensemble of this build. Operators often upgrade their own machine last. */
@Tag("long")
@Timeout(300)
@EnabledIfSystemProperty(named = "paddock.release", matches = ".+")
class ReleaseToolsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    private static Installed current;
    private static TestEnsemble ensemble;
    private static Client client;

    @BeforeAll
    static void start() throws IOException {
        current = Installed.below(Files.createDirectory(folder.resolve("current")));
        ensemble = TestEnsemble.ofThree(
                Files.createDirectory(folder.resolve("servers")),
                setup -> setup.adminServer(FreePorts.one()).superUser());
        ensemble.start(LIMIT);
        for (long sid : ensemble.sids()) {
            ensemble.server(sid).awaitLog(LIMIT, "Started AdminServer");
        }
        client = Client.open(ensemble.server(1).connectString());
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        ensemble.close();
        current.close();
    }

    @Test
    void theReportsShowServersAndSessions() throws Exception {
        client.blocking().create(NewNode.ephemeral("/owned"));
        String id = "0x"
                + Long.toHexString(client.blocking().getData("/owned").stat().ephemeralOwner());

        // A warning may be about this machine, such as its disk space.
        Outcome status = run("status" + allServers());
        assertThat(status.exitCode()).as("%s", status).isIn(0, 3);
        assertThat(status.out()).contains("leader", "follower");
        assertThat(succeed("sessions" + allServers())).contains(id);
        assertThat(succeed("session " + id + allServers())).contains("/owned");
        assertThat(run("doctor" + allServers()).out()).contains("Checked 127.0.0.1:");
    }

    @Test
    void maintenanceCommandsTakeEffect() throws Exception {
        long leader = ensemble.leader();
        succeed("transfer --server " + ensemble.server(leader).connectString());
        ensemble.awaitServing(LIMIT);
        assertThat(ensemble.leader()).isNotEqualTo(leader);

        String second = " --server " + ensemble.server(2).connectString();
        succeed("drain" + second);
        assertThat(run("status" + allServers()).out()).contains("drained");
        succeed("undrain" + second);
        assertThat(run("status" + allServers()).out()).contains("leader").doesNotContain("drained");
    }

    @Test
    void aDeletedSubtreeIsFoundAndRestored() throws Exception {
        create("/deleted/child");
        client.blocking().delete("/deleted/child", Client.ANY_VERSION);
        String zxid = "0x"
                + Long.toHexString(client.blocking().getData("/deleted").stat().pzxid());
        assertThat(succeed("history /deleted --op delete")).contains(zxid, "/deleted/child");

        succeed("restore-subtree /deleted --apply --before " + zxid);
        assertCopied("/deleted/child");
    }

    @Test
    void exportFilesPassInBothDirections() throws Exception {
        create("/files/child");
        succeed("shell export /files old.jsonl");
        succeedWithThisBuild("shell import old.jsonl /from-old");
        assertCopied("/from-old/child");

        succeedWithThisBuild("shell export /files new.jsonl");
        succeed("shell import new.jsonl /from-new");
        assertCopied("/from-new/child");
    }

    @Test
    void backupsPassInBothDirections() throws Exception {
        create("/saved");
        succeed("backup take old-backup");
        succeedWithThisBuild("backup verify old-backup");
        succeedWithThisBuild("backup take new-backup");
        succeed("backup verify new-backup");
        assertThat(succeed("history /saved --dir new-backup")).contains("create");
    }

    private static String allServers() {
        return " --server " + ensemble.connectString();
    }

    private static void create(String path) throws InterruptedException {
        client.blocking().create(NewNode.persistent(path).withParents());
        client.blocking().setData(path, "value".getBytes(StandardCharsets.UTF_8), 0);
    }

    private static void assertCopied(String path) throws InterruptedException {
        client.blocking().await(client.sync(path));
        NodeData copy = client.blocking().getData(path);
        assertThat(copy.text()).isEqualTo("value");
        assertThat(copy.stat().version()).isEqualTo(1);
    }

    private static String succeed(String command) throws IOException {
        return outputOf(run(command));
    }

    private static void succeedWithThisBuild(String command) throws IOException {
        outputOf(run(current.home(), command));
    }

    private static String outputOf(Outcome outcome) {
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.out();
    }

    private static Outcome run(String command) throws IOException {
        return run(Path.of(System.getProperty("paddock.release")).toAbsolutePath(), command);
    }

    /** Server 1 is the local server. The JDK is the plain one, because the release's jars are not in the tests' CDS archive. */
    private static Outcome run(Path home, String command) throws IOException {
        Map<String, String> variables = Map.of(
                "ZOO_AUTH",
                SuperUser.AUTH,
                "ZOOCFGDIR",
                ensemble.directoryOf(1).toString(),
                "JAVA_HOME",
                System.getProperty("java.home"));
        String line = command.replaceFirst(
                "^shell", "shell --server " + ensemble.server(1).connectString());
        return current.run(variables, home.resolve("bin/paddock"), line.split(" ", -1));
    }
}
