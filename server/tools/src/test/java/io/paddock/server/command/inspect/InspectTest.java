package io.paddock.server.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.client.cli.output.Progress;
import io.paddock.common.Zxid;
import io.paddock.server.backup.History;
import io.paddock.server.command.Run;
import io.paddock.server.doctor.installation.InstallationDoctor;
import io.paddock.server.doctor.installation.ReadOnlyDisk;
import io.paddock.server.doctor.report.ReportJson;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.txn.TxnDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectTest {

    @TempDir
    Path folder;

    /** Has snapshot.0 and snapshot.8, and the logs 1, 5, 9 and d, which end at 0x10. */
    private History history(String name) throws IOException {
        History history = new History(folder.resolve(name));
        history.create(4).roll();
        history.create(4).snapshot();
        history.create(4).roll();
        return history.create(4);
    }

    private static Run inspect(History history) throws InterruptedException {
        return Run.of("inspect", history.directories.snapshots(), "--log-dir", history.directories.logs());
    }

    @Test
    void aServerWithASnapshotAndNoLogCanHaveTheNewestData() throws Exception {
        DataDirs behind = history("behind").directories;
        History synced = history("synced").create(300);
        synced.snapshot();
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Path newest = synced.directories.snapshots().getParent();
        Run run = Run.of(
                "inspect",
                behind.snapshots(),
                newest,
                empty,
                "--log-dir",
                behind.logs(),
                "--log-dir",
                newest,
                "--log-dir",
                empty);
        assertThat(run.out())
                .contains("There is no transaction log.")
                .containsPattern("behind/data/version-2 +usable +0 +0x10 +2026-01-01T00:00:15Z")
                .containsPattern("empty +empty")
                .endsWith("The newest data is in " + newest + ": epoch 0, zxid 0x13c.\n");
        assertThat(run.exitCode()).isEqualTo(3);
    }

    @Test
    void aLaterEpochBeatsUncommittedTransactionsOfAnEarlierOne() throws Exception {
        List<Path> configs = List.of(config(history("old").create(5), 0), config(history("new"), 1));
        JsonNode result = Run.of(
                        "inspect", "--json", configs.get(0), configs.get(1).getParent())
                .json();
        assertThat(result.get("newest").get(0).asText()).endsWith("new");
        assertThat(result.findValuesAsText("current_epoch")).containsExactly("0", "1");
    }

    @Test
    void twoConfigurationsWithTheSameDataDirAreNotTwoServers() throws Exception {
        Path config = config(history("local"), 0);
        Run run = Run.of("inspect", config, Files.copy(config, folder.resolve("other-machine.cfg")));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("both lead to");
    }

    @Test
    void theLocalServersLogDirectoryIsFoundWithoutBeingNamed() throws Exception {
        History history = history("local");
        Map<String, String> environment =
                Map.of("PADDOCK_CONFIG", config(history, 0).toString());
        assertThat(Run.with(environment, "inspect").out()).containsPattern("usable +0 +0x10 ");
        assertThat(Run.with(environment, "inspect", history.directories.snapshots())
                        .out())
                .containsPattern("usable +0 +0x10 ");
        assertThat(Run.of("inspect", history.directories.logs()).out()).contains("logs but no snapshot", "--log-dir");
    }

    @Test
    void logsWithoutASnapshotAreUsableOnlyIfTheyBeginWithTheEmptyTree() throws Exception {
        History history = new History(folder);
        for (int epoch = 1; epoch <= 2; epoch++) {
            history.nextEpoch();
            history.create(3).roll();
            history.logDigest(new TxnDigest(TxnDigest.VERSION, 42)); // From now on, the log shows a tree with data.
        }
        Files.delete(history.directories.snapshots().resolve("snapshot.0"));
        Path config = Files.writeString(
                config(history, 2), "clientPort=0\nadmin.enableServer=false\n", StandardOpenOption.APPEND);

        assertThat(inspect(history).out())
                .containsPattern("usable +2 +0x200000003 ")
                .contains("snapshot.trust.empty=true");
        assertThat(ReportJson.of(InstallationDoctor.check(config, folder, false, Map.of(), new Progress(null))))
                .contains("snapshot.trust.empty=true")
                .doesNotContain("corrupt", "broken");

        Files.delete(history.directories.logs().resolve("log.100000001"));
        assertThat(inspect(history).out())
                .contains("CRITICAL", "corrupt-data.md")
                .doesNotContain("trust.empty", "--log-dir");
    }

    @Test
    void aFaultIsCriticalOnlyIfAStartNeedsTheFile() throws Exception {
        History history = history("one");
        Path logs = history.directories.logs();
        flip(logs.resolve("log.1"), 60);
        assertThat(inspect(history))
                .returns(3, Run::exitCode)
                .extracting(Run::out)
                .asString()
                .contains("WARNING: log.1 is corrupt at byte 16", "A start does not need this log.");
        assertThat(Run.of("inspect", "--quick", history.directories.snapshots(), "--log-dir", logs)
                        .exitCode())
                .isZero();
        Files.delete(logs.resolve("log.9"));
        assertThat(inspect(history))
                .returns(4, Run::exitCode)
                .extracting(Run::out)
                .asString()
                .contains("CRITICAL: Transactions are missing: zxid 0x8 is followed by 0xd")
                .containsPattern("corrupt +0 +0x8 ");
    }

    @Test
    void aQuarantineIsShownWithItsReasonAndIsNeverChosen() throws Exception {
        History history = history("one").create(1);
        Path config = config(history, 0);
        for (Path directory : List.of(history.directories.snapshots(), history.directories.logs())) {
            List<Path> files = filesIn(directory);
            Path aside = Files.createDirectory(directory.resolve("quarantine-1"));
            for (Path file : files) {
                Files.move(file, aside.resolve(file.getFileName()));
            }
        }
        Files.writeString(history.directories.snapshots().resolve("paddock.quarantine"), "The trees\n  differ\033[2J");
        Run run = Run.of("inspect", config, config(history("two"), 0));
        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.out())
                .contains("The trees differ\\u001b[2J", "two/zoo.cfg: epoch 0, zxid 0x10.")
                .contains("quarantine-1 is corrupt or quarantined, but its files reach 0x11.");
    }

    @Test
    void aMissingDirectoryIsAnErrorAndNotAnEmptyServer() throws Exception {
        Path missing = folder.resolve("missing");
        assertThat(Run.of("inspect", missing)).isEqualTo(new Run(1, "", "Error: " + missing + " does not exist.\n"));
    }

    @Test
    void aMissingDirectoryAmongSeveralIsReportedAndTheOthersAreCompared() throws Exception {
        Path missing = folder.resolve("missing");
        History withoutLogs = history("two").create(1);
        Path second = config(withoutLogs, 0);
        Path logDir = withoutLogs.directories.logs().getParent();
        Files.move(logDir, folder.resolve("unmounted"));
        Path third = config(history("three"), 0);

        Run run = Run.of("inspect", missing, second, third);

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.out())
                .contains("CRITICAL: " + missing + " does not exist.", "CRITICAL: " + logDir + " does not exist.")
                .contains("The newest data is in " + third + ": epoch 0, zxid 0x10.")
                .contains(second + " could not be compared, and may have newer data.");
        assertThat(Run.of("inspect", "--json", missing, second, third).json().get("directories"))
                .extracting(directory -> directory.get("state").asText())
                .containsExactly("missing", "missing", "usable");
    }

    /** The server's recovery is the oracle. */
    @Test
    void randomlyDamagedFilesAreUsableExactlyIfAServerStartsFromThem() throws Exception {
        History history = history("one");
        history.nextEpoch();
        history.roll();
        history.create(3);
        DataDirs directories = history.directories;
        Map<Path, String> original = contents(directories);
        int usable = 0;
        int seeds = 120;
        for (int seed = 0; seed < seeds; seed++) {
            for (Map.Entry<Path, String> file : original.entrySet()) {
                Files.write(file.getKey(), HexFormat.of().parseHex(file.getValue()));
            }
            Random random = new Random(seed);
            List<Path> files = new ArrayList<>(original.keySet());
            for (int faults = 1 + random.nextInt(3); faults > 0; faults--) {
                damage(files.remove(random.nextInt(files.size())), random);
            }
            Map<Path, String> before = contents(directories);
            Inspection inspection = new Inspector(new ReadOnlyDisk(), directories, seed % 2 == 0).inspect("");
            assertThat(contents(directories)).isEqualTo(before);
            String found =
                    inspection.state() == Inspection.State.USABLE ? Zxid.toHex(inspection.lastZxid()) : "refused";
            assertThat(found).as("seed %d: %s", seed, inspection).isEqualTo(recover(directories));
            usable += found.equals("refused") ? 0 : 1;
        }
        assertThat(usable).isBetween(seeds / 5, seeds - seeds / 5);
    }

    private static String recover(DataDirs directories) throws IOException {
        RecoveryOptions trustEmpty = new RecoveryOptions(
                true,
                true,
                true,
                true,
                500,
                1 << 20,
                RecoveryOptions.RECORD_BYTES_MAX,
                1,
                SnapshotOptions.DEFAULTS,
                false,
                1 << 20);
        try {
            return Zxid.toHex(new Recovery(new ReadOnlyDisk(), directories.snapshots(), directories.logs(), trustEmpty)
                    .run()
                    .lastZxid());
        } catch (DamagedData e) {
            return "refused";
        }
    }

    private static void damage(Path file, Random random) throws IOException {
        int at = random.nextInt((int) Files.size(file));
        switch (random.nextInt(3)) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), at));
            default -> flip(file, at);
        }
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 0x10;
        Files.write(file, bytes);
    }

    private static Map<Path, String> contents(DataDirs directories) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path directory : List.of(directories.snapshots(), directories.logs())) {
            for (Path file : filesIn(directory)) {
                contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Written as on Windows. */
    private static Path config(History history, long currentEpoch) throws IOException {
        Path dataDir = history.directories.snapshots().getParent();
        Files.writeString(history.directories.snapshots().resolve("currentEpoch"), Long.toString(currentEpoch));
        return Files.writeString(
                dataDir.resolveSibling("zoo.cfg"),
                "\ufeffdataDir=" + dataDir + "\r\ndataLogDir="
                        + history.directories.logs().getParent() + "\r\n");
    }
}
