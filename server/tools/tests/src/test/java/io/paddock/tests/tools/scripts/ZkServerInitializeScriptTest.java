package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed.Configured;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code zkServer-initialize.sh}: empty directories, made on purpose. */
@Tag("long")
class ZkServerInitializeScriptTest {

    @TempDir
    private Path folder;

    private Installed paddock;
    private Configured server;
    private Path logs;

    @BeforeEach
    void install() throws IOException {
        paddock = Installed.below(folder);
        logs = folder.toRealPath().resolve("txns");
        server = paddock.configured("one", "dataLogDir=" + logs);
    }

    @AfterEach
    void endServers() throws IOException {
        paddock.close();
    }

    @Test
    void theDirectoriesAreMadeAndMarked() throws IOException {
        assertThat(initialize("--configfile=" + server.file(), "--myid=3"))
                .isEqualTo(new Outcome(0, "Using myid of 3\n", ""));
        assertThat(server.data().resolve("version-2")).isEmptyDirectory();
        assertThat(logs.resolve("version-2")).isEmptyDirectory();
        assertThat(server.data().resolve("myid")).hasContent("3").hasSize(2);
        assertThat(server.data().resolve("initialize")).isEmptyFile();
    }

    /** An unset variable in quotes gives an empty argument, at which ZooKeeper's script stops reading. */
    @Test
    void anEmptyArgumentEndsTheOptions() throws IOException {
        assertThat(script("--myid", "", "--configfile=" + server.file(), "--myid", " 3\r", "", "--force"))
                .isEqualTo(new Outcome(0, "Using myid of 3\n", ""));
    }

    @Test
    void aServerStartsFromThem() throws IOException {
        assertThat(script("--configfile", server.file().toString()))
                .isEqualTo(new Outcome(
                        0,
                        "No myid provided, be sure to specify it in " + server.data()
                                + "/myid if using non-standalone\n",
                        ""));
        assertThat(paddock.zkServer(
                                Map.of("ZOO_DATADIR_AUTOCREATE_DISABLE", "1"),
                                "start",
                                server.file().toString())
                        .out())
                .isEqualTo("Starting zookeeper ... STARTED\n");
    }

    @Test
    void whatIsThereIsKeptUnlessForced() throws IOException {
        Path kept = Files.createDirectories(server.data().resolve("version-2")).resolve("snapshot.1");
        Files.createFile(kept);
        Files.writeString(server.data().resolve("myid"), "1\n");
        assertThat(initialize("--configfile=" + server.file()))
                .isEqualTo(new Outcome(
                        1,
                        "ZooKeeper data directory already exists at " + server.data()
                                + " (or use --force to force re-initialization)\n",
                        ""));
        assertThat(kept).exists();

        assertThat(initialize("--force", "--configfile=" + server.file(), "--myid", "2"))
                .isEqualTo(new Outcome(
                        0, "Force enabled, data/txnlog directories will be re-initialized\nUsing myid of 2\n", ""));
        assertThat(server.data().resolve("version-2")).isEmptyDirectory();
        assertThat(server.data().resolve("myid")).hasContent("2");
    }

    @Test
    void transactionsAloneAreKeptToo() throws IOException {
        Files.createDirectories(logs.resolve("version-2"));
        assertThat(initialize("--configfile=" + server.file()).out())
                .isEqualTo("ZooKeeper txnlog directory already exists at " + logs
                        + " (or use --force to force re-initialization)\n");
    }

    @Test
    void whatAServerHasSetAsideIsNotRemovedByForce() throws IOException {
        Path data = server.data().resolve("version-2");
        Path kept = Files.createFile(
                Files.createDirectories(data.resolve("quarantine-2")).resolve("log.1"));
        Files.createFile(data.resolve("paddock.quarantine"));

        Outcome forced = initialize("--force", "--configfile=" + server.file(), "--myid", "2");

        assertThat(forced.exitCode()).isZero();
        assertThat(forced.out()).contains("Keeping the quarantine-N folders in " + data);
        assertThat(kept).exists();
        assertThat(data.toFile().list()).containsExactly("quarantine-2");
    }

    @Test
    void theDataOfARunningServerIsNotRemovedByForce() throws IOException {
        paddock.zkServer("start", server.file().toString());
        Outcome forced = initialize("--force", "--configfile=" + server.file());
        assertThat(forced.exitCode()).isEqualTo(1);
        assertThat(forced.out()).contains("process " + server.pid());
        assertThat(server.data().resolve("version-2")).isNotEmptyDirectory();
    }

    @Test
    void aServerWithoutAPidFileIsProtectedOnceItHasData() throws IOException {
        Map<String, String> elsewhere =
                Map.of("ZOOPIDFILE", folder.resolve("pid").toString());
        String file = server.file().toString();
        paddock.zkServer(elsewhere, "start", file);
        try {
            assertThat(initialize("--force", "--configfile=" + file).exitCode()).isZero();
            paddock.zkServer(elsewhere, "restart", file);
            paddock.run(Map.of(), paddock.script("zkCli.sh"), "-server", "127.0.0.1:" + server.port(), "create", "/a");

            Outcome forced = initialize("--force", "--configfile=" + file);

            assertThat(forced.exitCode()).isEqualTo(1);
            assertThat(forced.out()).contains("process " + Files.readString(folder.resolve("pid")));
            assertThat(logs.resolve("version-2/log.1")).exists();
        } finally {
            paddock.zkServer(elsewhere, "stop", file);
        }
        assertThat(initialize("--force", "--configfile=" + file).exitCode()).isZero();
    }

    @Test
    void mistakesAreSaid() throws IOException {
        assertThat(initialize("--configfile=/nowhere"))
                .isEqualTo(new Outcome(1, "Unable to find config file at /nowhere\n", ""));
        Files.writeString(server.file(), "clientPort=1\n");
        assertThat(initialize("--configfile=" + server.file()))
                .isEqualTo(new Outcome(1, "Unable to determine dataDir from " + server.file() + "\n", ""));
        Outcome unknown = script("--what");
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.out())
                .startsWith("Unknown option: --what\nusage: " + paddock.script("zkServer-initialize.sh")
                        + " <parameters>\n  Optional parameters:\n     -h ");
        Outcome help = paddock.run(Map.of("ZOOCFGDIR", "/etc/zk"), paddock.script("zkServer-initialize.sh"), "--help");
        assertThat(help.exitCode()).isEqualTo(1);
        assertThat(help.out().lines())
                .hasSize(8)
                .contains("     --configfile=/etc/zk/zoo.cfg                          ZooKeeper config file");
    }

    private Outcome initialize(String... arguments) {
        return InProcess.run("init", server.file(), arguments);
    }

    private Outcome script(String... arguments) throws IOException {
        return paddock.run(Map.of(), paddock.script("zkServer-initialize.sh"), arguments);
    }
}
