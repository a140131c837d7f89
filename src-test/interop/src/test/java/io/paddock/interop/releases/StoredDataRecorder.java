package io.paddock.interop.releases;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets the release of {@code -Dpaddock.release} write the fixture that {@link StoredDataTest} opens. Only that release and ZooKeeper's client touch the
 * data. {@code src-test/fixtures/releases/record} runs this class, and the README beside it describes the result.
 */
@Timeout(600)
class StoredDataRecorder {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int IN_FIRST_TRANSACTION = 40;

    @TempDir
    Path work;

    @TempDir
    Path fixture;

    private final Path home = Path.of(System.getProperty("paddock.release")).toAbsolutePath();
    private final String version = System.getProperty("fixture.version");

    @Test
    void recordTheFixture() throws Exception {
        recordStandalone();
        recordEnsemble();
        MarkerRecorder.record(work.resolve("marked"), fixture.resolve("marked"));

        for (Path file : FileTree.files(fixture)) {
            assertThat(Files.readString(file, ISO_8859_1))
                    .as("%s", file)
                    .doesNotContain(work.getFileName().toString(), home.toString());
            if (file.endsWith("paddock.reserve")) {
                Files.delete(file); // Its random bytes only take space, and would be most of the fixture.
            }
        }
        Fixtures.pack(version, fixture);
    }

    /** A snapshot follows 100 to 200 transactions, so none interrupts a {@link Workload}. */
    static ServerSetup small(ServerSetup setup) {
        return setup.config("extendedTypesEnabled", "true")
                .config("snapCount", "200")
                .config("preAllocSize", "16")
                .config("diskReserveBytes", "4096");
    }

    private void recordStandalone() throws Exception {
        Path directory = work.resolve("standalone");
        ServerSetup setup = small(ServerSetup.of(Installation.release(), directory));
        try (ServerProcess server = setup.start()) {
            ZooKeeper client = Owner.connect(server.connectString());
            try {
                writeUntilSnapshot(client, server, setup.dataDir().resolve("version-2"));
                backup(directory, "take", "backup");
                Workload.write(client, server.connectString(), Workload.IN_LOG);
                backup(directory, "take", "backup");
                backup(directory, "export", "backup", Workload.ROOT, "backup-export.jsonl");
                export(directory, server);
                saveExpected(client, "standalone");
                server.kill();
            } finally {
                client.close();
            }
        }
        FileTree.copy(setup.dataDir(), fixture.resolve("standalone/data"), NOFOLLOW_LINKS);
    }

    private void backup(Path directory, Object... arguments) throws IOException {
        script(directory, "paddock", "backup", arguments).succeed();
    }

    private void export(Path directory, ServerProcess server) throws IOException {
        Path commands = Files.write(
                work.resolve("commands"),
                List.of("addauth digest " + Owner.CREDENTIALS, "export " + Workload.ROOT + " shell-export.jsonl"));
        Program shell = script(directory, "zkCli.sh", "-server", server.connectString());
        shell.builder().redirectInput(commands.toFile());
        shell.succeed();
    }

    private void recordEnsemble() throws Exception {
        Path secret = Files.writeString(work.resolve("secret"), StoredDataTest.SESSION_SECRET);
        try (TestEnsemble ensemble =
                TestEnsemble.of(work.resolve("ensemble"), Collections.nCopies(3, Installation.release()), 0, setup -> {
                    small(setup).keepConfiguration().config("snapshot.compression.method", "snappy");
                    setup.config("sessionSecretFile", secret.toString());
                })) {
            ensemble.start(LIMIT);
            ServerProcess first = ensemble.server(1);
            ZooKeeper client = Owner.connect(first.connectString());
            try {
                writeUntilSnapshot(client, first, ensemble.dataOf(1));
                // The rest of the log belongs to a second epoch.
                ensemble.kill(ensemble.sids());
                ensemble.start(LIMIT);
                eventually(LIMIT, () -> client.sync("/"));
                Workload.write(client, first.connectString(), Workload.IN_LOG);
                saveExpected(client, "ensemble");
                stop(ensemble);
            } finally {
                client.close();
            }
            quarantineTheThird(ensemble);
            saveData(ensemble, "ensemble");
            recordRecovery(ensemble);
        }
    }

    private void quarantineTheThird(TestEnsemble ensemble) throws IOException {
        for (Path file : FileTree.list(ensemble.dataOf(3), "log.*")) {
            byte[] log = Files.readAllBytes(file);
            log[IN_FIRST_TRANSACTION] ^= 1;
            Files.write(file, log);
        }
        Path marker = ensemble.dataOf(3).resolve("paddock.quarantine");
        ensemble.server(3).begin();
        eventually(LIMIT, () -> assertThat(marker).isNotEmptyFile());
        ensemble.server(3).stop();
        // The marker's text names the corrupt file, and a fixture must not hold a path of this machine.
        Files.writeString(marker, Files.readString(marker).replace(work + "/", ""));
    }

    /** Follows the runbook for a lost quorum, with server 1 as the survivor. */
    private void recordRecovery(TestEnsemble ensemble) throws Exception {
        script(ensemble.directoryOf(1), "paddock", "recover", "--voters", "1,2,3", "--apply")
                .succeed();
        ensemble.server(1).begin();
        String survivor = ensemble.server(1).connectString();
        for (long sid : ensemble.othersThan(1)) {
            Program join =
                    script(ensemble.directoryOf(sid), "paddock", "recover", "--join", "--server", survivor, "--apply");
            eventually(LIMIT, join::succeed);
        }
        ensemble.server(2).begin();
        writeAndSave(ensemble, "recovering");
        ensemble.begin(ensemble.sids());
        writeAndSave(ensemble, "recovered");
    }

    private void writeAndSave(TestEnsemble ensemble, String name) throws Exception {
        ensemble.awaitServing(LIMIT);
        ZooKeeper client = Owner.connect(ensemble.server(1).connectString());
        try {
            Workload.create(client, "/" + name, name);
            if (ensemble.running().size() == 3) {
                for (long sid : ensemble.sids()) {
                    eventually(LIMIT, () -> assertThat(ensemble.dataOf(sid)).isDirectoryContaining("glob:**.ended-*"));
                }
            }
            saveExpected(client, name);
            stop(ensemble);
        } finally {
            client.close();
        }
        saveData(ensemble, name);
    }

    private static void writeUntilSnapshot(ZooKeeper client, ServerProcess server, Path data) throws Exception {
        Workload.create(client, Workload.ROOT, "");
        Workload.create(client, "/zookeeper/quota" + Workload.ROOT, "");
        Workload.write(client, server.connectString(), Workload.IN_SNAPSHOT);
        List<Path> earlier = FileTree.list(data, "snapshot.*");
        eventually(LIMIT, () -> {
            client.setData(Workload.ROOT, new byte[0], -1);
            assertThat(FileTree.list(data, "snapshot.*")).isNotEqualTo(earlier);
        });
    }

    private static void stop(TestEnsemble ensemble) throws IOException {
        for (long sid : ensemble.running()) {
            ensemble.server(sid).stop();
        }
    }

    private void saveExpected(ZooKeeper client, String name) throws Exception {
        Path directory = Files.createDirectories(fixture.resolve(name));
        Znode.save(Znode.readTree(client), directory.resolve("expected.jsonl"));
        Owner.saveSession(client, directory.resolve("session"));
    }

    private void saveData(TestEnsemble ensemble, String name) throws IOException {
        for (long sid : ensemble.sids()) {
            FileTree.copy(ensemble.dataOf(sid).getParent(), fixture.resolve(name + "/server" + sid), NOFOLLOW_LINKS);
        }
    }

    /** The script runs in the fixture's directory, so that it can name its output without a path. */
    private Program script(Path configuration, String name, Object... arguments) {
        Program program = Program.of(home.resolve("bin/" + name), arguments)
                .env("ZOOCFGDIR", configuration)
                .env("ZOO_LOG_DIR", work)
                .env("HOME", work)
                .env("JAVA_HOME", Program.JAVA_HOME);
        program.builder().directory(fixture.toFile());
        return program;
    }
}
