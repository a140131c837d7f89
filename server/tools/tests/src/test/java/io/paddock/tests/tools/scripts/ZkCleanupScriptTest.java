package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed.Configured;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code zkCleanup.sh} beside Apache's purge command: the same words, the same files. */
@Tag("long")
class ZkCleanupScriptTest {

    @TempDir
    private static Path folder;

    /** A checksum, and the string "/". */
    private static final int SEAL_BYTES = Long.BYTES + Integer.BYTES + 1;

    private static Installed paddock;
    private static Path wholeSnapshot;

    private Configured server;
    private Path snapshots;
    private Path logs;

    @BeforeAll
    static void install() throws IOException {
        paddock = Installed.below(folder);
        Configured first = paddock.configured("first");
        paddock.zkServer("start", first.file().toString());
        paddock.zkServer("stop", first.file().toString());
        wholeSnapshot = first.data().resolve("version-2/snapshot.0");
    }

    @AfterAll
    static void endServers() throws IOException {
        paddock.close();
    }

    @BeforeEach
    void configure(TestInfo test) throws IOException {
        String name = test.getDisplayName().replaceAll("\\W+", "_");
        Path logDirectory = paddock.base().resolve(name + " txns");
        server = paddock.configured(name, "dataLogDir=" + logDirectory);
        snapshots = Files.createDirectories(server.data().resolve("version-2"));
        logs = Files.createDirectories(logDirectory.resolve("version-2"));
    }

    /** Snapshots, and logs that do not begin where the snapshots do. */
    private void fillDirectories() throws IOException {
        for (int i : new int[] {16, 32, 48, 64, 80}) {
            Files.write(snapshots.resolve("snapshot." + Integer.toHexString(i)), snapshotOf(i));
            Files.createFile(logs.resolve("log." + Integer.toHexString(i - 5)));
            Files.createFile(logs.resolve("log." + Integer.toHexString(i + 5)));
        }
    }

    /** It says at its end up to where it goes. Under another name it would be a copy, which stays. */
    private static byte[] snapshotOf(long zxid) throws IOException {
        ByteBuffer snapshot = ByteBuffer.wrap(Files.readAllBytes(wholeSnapshot));
        int sumAt = snapshot.limit() - SEAL_BYTES;
        snapshot.putLong(sumAt - Long.BYTES, zxid);
        Adler32 sum = new Adler32();
        sum.update(snapshot.array(), 0, sumAt);
        return snapshot.putLong(sumAt, sum.getValue()).array();
    }

    @Test
    void whatIsNeededStaysAndTheRestGoesAsWithApache() throws IOException {
        fillDirectories();
        Path theirs = paddock.base().resolve("theirs");
        Path theirSnapshots = copy(snapshots, theirs.resolve("data/version-2"));
        Path theirLogs = copy(logs, theirs.resolve("txns/version-2"));
        Outcome apache = purgeWithApache(theirLogs.getParent(), theirSnapshots.getParent(), "-n", "3");

        Outcome ours = script("-n", "3");
        assertThat(ours.exitCode()).isZero();
        assertThat(ours.err()).isEmpty();
        assertThat(names(snapshots)).isEqualTo(names(theirSnapshots)).contains("snapshot.30", "snapshot.50");
        assertThat(names(logs))
                .isEqualTo(names(theirLogs))
                .contains("log.2b", "log.55")
                .doesNotContain("log.25");
        assertThat(removals(ours, server.data(), logs.getParent()))
                .isEqualTo(removals(apache, theirSnapshots.getParent(), theirLogs.getParent()))
                .hasSize(6);
        assertThat(ours.out().lines()).last().asString().matches("Freed [0-9.]+ (bytes|KB) in 6 files\\.");
    }

    /** Without a dataLogDir, ZooKeeper's script passes dataDir for the logs, and then its own arguments. */
    @ParameterizedTest
    @ValueSource(strings = {"DIR|-n|3", "DIR/|-n|3", "DIR/.|-n 3", "-n 3", "|-n|3", "DIR|-n|3|"})
    void theArgumentsOfCronJobsPurge(String arguments) throws IOException {
        useOneDirectory();
        Outcome purge = cleanup(arguments.replace("DIR", "" + server.data()).split("\\|", -1));
        assertThat(purge.exitCode()).as("%s", purge).isZero();
        assertThat(names(snapshots)).contains("snapshot.30", "log.2b").doesNotContain("snapshot.20", "log.25");
    }

    @Test
    void theScriptTakesTheDataDirectory() throws IOException {
        useOneDirectory();
        Path theirs = copy(snapshots, paddock.base().resolve("one directory/version-2"));
        purgeWithApache(theirs.getParent(), theirs.getParent(), "-n", "4");
        assertThat(script(server.data().toString(), "-n", "4").exitCode()).isZero();
        assertThat(names(snapshots)).isEqualTo(names(theirs)).doesNotContain("snapshot.10");
    }

    @Test
    void theArgumentMayNameTheSnapshotsIfDataDirHasOnlyLogs() throws IOException {
        fillDirectories();
        Files.writeString(server.file(), "dataDir=" + logs.getParent() + "\n");
        assertThat(cleanup(server.data().toString(), "-n", "3").exitCode()).isZero();
        assertThat(names(snapshots)).containsExactly("snapshot.30", "snapshot.40", "snapshot.50");
        assertThat(names(logs)).contains("log.2b").doesNotContain("log.25");
    }

    @Test
    void theSnapshotsOfAnotherServerRemoveNoLog() throws IOException {
        useOneDirectory();
        Path other = Files.createDirectories(paddock.base().resolve("other/version-2"));
        for (int zxid : new int[] {0x100, 0x200, 0x300, 0x400}) {
            Files.write(other.resolve("snapshot." + Integer.toHexString(zxid)), snapshotOf(zxid));
        }
        List<String> before = names(snapshots);
        Outcome ours = cleanup(other.getParent().toString(), "-n", "3");
        Outcome apache = purgeWithApache(server.data(), other.getParent(), "-n", "3");
        assertThat(ours.exitCode()).isEqualTo(1).isEqualTo(apache.exitCode());
        assertThat(List.of(ours.err(), apache.err())).allMatch(err -> err.contains("Log directory has snapshot files"));
        assertThat(names(snapshots)).isEqualTo(before);
        assertThat(names(other)).hasSize(4);
    }

    @Test
    void aDirectoryBesideDataLogDirIsOneTooMany() throws IOException {
        fillDirectories();
        Outcome purge = cleanup(server.data().toString(), "-n", "3");
        assertThat(purge.exitCode()).isEqualTo(1);
        assertThat(purge.out()).startsWith("Usage:");
        assertThat(names(snapshots)).hasSize(5);
    }

    private void useOneDirectory() throws IOException {
        Files.writeString(server.file(), "dataDir=" + server.data() + "\n");
        logs = snapshots;
        fillDirectories();
    }

    @Test
    void jsonIsAloneOnStandardOutput() throws IOException {
        fillDirectories();
        Outcome purge = script("-n", "3", "--json");
        assertThat(purge.out())
                .hasLineCount(1)
                .startsWith("{\"freed_bytes\":" + 2 * Files.size(wholeSnapshot) + ",\"removed\":[")
                .contains("\"" + snapshots.resolve("snapshot.20") + "\"");

        Outcome summary = paddock.run(
                Map.of(),
                paddock.script("paddock"),
                "snapshot",
                "summary",
                wholeSnapshot.toString(),
                "/",
                "1",
                "--json");
        assertThat(summary.out().lines())
                .containsExactly(
                        "{\"path\":\"/\",\"descendants\":3,\"bytes\":0}",
                        "{\"path\":\"/zookeeper\",\"descendants\":2,\"bytes\":0}");
    }

    @Test
    void keepOneLeavesTheNewestValidSnapshotAndItsLogs() throws IOException {
        fillDirectories();
        byte[] damaged = snapshotOf(0x60);
        damaged[damaged.length / 2] ^= 1;
        Files.write(snapshots.resolve("snapshot.60"), damaged);
        assertThat(cleanup("--keep-one").exitCode()).isZero();
        assertThat(names(snapshots)).containsExactly("snapshot.50", "snapshot.60");
        assertThat(names(logs)).containsExactly("log.4b", "log.55");
    }

    @Test
    void aDamagedSnapshotIsNotCountedAmongThoseThatStay() throws IOException {
        fillDirectories();
        byte[] damaged = snapshotOf(0x60);
        damaged[damaged.length / 2] ^= 1;
        Files.write(snapshots.resolve("snapshot.60"), damaged);
        assertThat(cleanup("-n", "3").exitCode()).isZero();
        assertThat(names(snapshots))
                .contains("snapshot.30", "snapshot.40", "snapshot.50")
                .doesNotContain("snapshot.20");
    }

    @Test
    void aServerMayRunMeanwhile() throws IOException {
        paddock.zkServer("start", server.file().toString());
        fillDirectories();
        assertThat(cleanup("-n", "3").exitCode()).isZero();
        assertThat(names(snapshots)).contains("snapshot.30").doesNotContain("snapshot.0");
        assertThat(FourLetterWord.ask(server.port(), "srvr")).contains("Mode: standalone");
        assertThat(server.pidFile()).exists();
    }

    @Test
    void filesThatAreNoDataStay() throws IOException {
        fillDirectories();
        Files.createFile(snapshots.resolve("currentEpoch"));
        Files.writeString(server.data().resolve("myid"), "1\n");
        cleanup("-n", "3");
        assertThat(names(snapshots)).contains("currentEpoch");
        assertThat(server.data().resolve("myid")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-n", "-n 2", "-n three", "-k 3", "-n 3 more and more"})
    void aWrongCallIsAnsweredAsByApache(String arguments) throws IOException {
        fillDirectories();
        String[] words = arguments.isEmpty() ? new String[0] : arguments.split(" ");
        List<String> before = names(snapshots);
        Outcome ours = cleanup(words);
        Outcome apache = purgeWithApache(logs.getParent(), server.data(), words);
        assertThat(ours.exitCode()).isEqualTo(1).isEqualTo(apache.exitCode());
        assertThat(ours.out()).isEqualTo(withoutLog(apache.out()));
        assertThat(ours.err()).isEqualTo(withoutLog(apache.err()));
        assertThat(names(snapshots)).isEqualTo(before);
    }

    @Test
    void aDirectoryThatDoesNotExistIsNamed() throws IOException {
        Path missing = paddock.base().resolve("missing");
        Files.writeString(server.file(), "dataDir=" + missing + "\n");
        Outcome ours = cleanup("-n", "3");
        assertThat(ours.exitCode()).isEqualTo(1);
        assertThat(ours.err()).isEqualTo("Path '" + missing + "' does not exist. \n");
        assertThat(ours.out()).startsWith("Usage:\nPurgeTxnLog dataLogDir [snapDir] -n count\n\tdataLogDir -- ");
    }

    private Outcome cleanup(String... arguments) {
        return InProcess.run("purge", server.file(), arguments);
    }

    private Outcome script(String... arguments) throws IOException {
        Stream<String> config = Stream.of("--config", server.file().getParent().toString());
        return paddock.run(
                Map.of(),
                paddock.script("zkCleanup.sh"),
                Stream.concat(config, Stream.of(arguments)).toArray(String[]::new));
    }

    private Outcome purgeWithApache(Path logDirectory, Path dataDirectory, String... arguments) throws IOException {
        Stream<String> program = Stream.of(
                "-cp",
                Installation.apache().classPathArgument(),
                "org.apache.zookeeper.server.PurgeTxnLog",
                logDirectory.toString(),
                dataDirectory.toString());
        return paddock.run(
                Map.of(),
                Program.JAVA,
                Stream.concat(program, Stream.of(arguments)).toArray(String[]::new));
    }

    /** The lines about removed files, without the places where they were, in any order. */
    private static List<String> removals(Outcome purge, Path data, Path txns) {
        return purge.out()
                .lines()
                .filter(line -> line.startsWith("Removing file: "))
                .map(line -> line.replace(data.toString(), "DATA").replace(txns.toString(), "TXNS"))
                .sorted()
                .toList();
    }

    private static String withoutLog(String text) {
        return String.join(
                "",
                text.lines()
                        .filter(line -> !line.matches("\\d\\d:\\d\\d:\\d\\d\\.\\d+ \\[.*"))
                        .map(line -> line + "\n")
                        .toList());
    }

    private static List<String> names(Path directory) throws IOException {
        return FileTree.names(directory).stream()
                .filter(name -> !name.startsWith("paddock."))
                .toList();
    }

    private static Path copy(Path from, Path to) throws IOException {
        return FileTree.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
    }
}
