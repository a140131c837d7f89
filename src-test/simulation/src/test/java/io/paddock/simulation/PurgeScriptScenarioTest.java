package io.paddock.simulation;

import static io.paddock.simulation.BulkWriter.Mode.IDLE;
import static io.paddock.simulation.BulkWriter.Mode.LEAK;
import static io.paddock.simulation.BulkWriter.Mode.OVERWRITE;
import static io.paddock.simulation.SimStorage.DIRECTORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageProblem;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Large trees beside a script that keeps the newest 3 logs and snapshots (Q13). The script knows only the files' names. Whenever they change, it
 * runs on a copy of the disk, and a start must then find the same data as without the script.
 */
class PurgeScriptScenarioTest {

    private static final long KB = 1 << 10;
    private static final int KEPT = 3;
    private static final long TREE_BYTES = 200 * KB;
    private static final long SNAPSHOT_MS = 20;

    /** Longer than any scenario, so that a snapshot that waits for a settled server comes too late. */
    private static final long SETTLE_MS = 3_600_000;

    private final Map<SimPeer, SmallDisk> disks = new HashMap<>();
    private final Map<SimPeer, List<String>> checkedFiles = new HashMap<>();
    private Stage stage;
    private ClientStage clients;
    private SimPeer server;
    private BulkWriter writer;
    private boolean scriptRuns = true;
    private int snapshots;

    private void start(int voters, int retain, long settleMs) {
        stage = ClientStage.stage(voters, 0, Variant.USUAL);
        for (SimPeer peer : stage.simulation().peers().values()) {
            SmallDisk disk = new SmallDisk(peer, 1L << 40, retain);
            disk.snapshotByCost(4, 50 * KB, settleMs);
            disk.purgeBy(PurgeRule.forVolume(disk.totalBytes()));
            disk.slowDownSnapshotThread(SNAPSHOT_MS);
            disks.put(peer, disk);
        }
        server = stage.peer(1);
        clients = new ClientStage(stage);
        writer = new BulkWriter(clients.world(), new Luck(1), 8_000, 2, 10);
        write(LEAK, TREE_BYTES);
        pass(1_100);
        writer = new BulkWriter(clients.world(), new Luck(2), 500, 2, 10);
        disks.get(server).afterSnapshot(() -> snapshots++);
    }

    private void write(BulkWriter.Mode mode, long bytes) {
        long goal = writer.acceptedBytes() + bytes;
        writer.switchTo(mode);
        await("the servers accept " + bytes + " bytes", () -> writer.acceptedBytes() >= goal);
        writer.switchTo(IDLE);
        await("all writes have a response", writer::isIdle);
    }

    private void await(String what, BooleanSupplier condition) {
        stage.await(what, () -> {
            disks.keySet().forEach(this::requireScriptIsHarmless);
            return condition.getAsBoolean();
        });
    }

    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += 10) {
            stage.pass(10);
            disks.keySet().forEach(this::requireScriptIsHarmless);
        }
    }

    private void restart(SimPeer peer) {
        peer.kill("to restart");
        peer.boot();
        assertThat(peer.isUp()).as("%s starts", peer).isTrue();
        await(peer + " serves", peer::serves);
    }

    /** Newest first. */
    private static List<String> named(List<String> files, String prefix) {
        return files.stream()
                .filter(name -> name.startsWith(prefix))
                .sorted(Comparator.comparingLong((String name) -> Long.parseLong(name.substring(prefix.length()), 16))
                        .reversed())
                .toList();
    }

    private List<String> logs() {
        return named(server.storage().files(), "log.");
    }

    private void requireScriptIsHarmless(SimPeer peer) {
        List<String> files = peer.storage().files();
        if (!scriptRuns || files.equals(checkedFiles.put(peer, files))) {
            return;
        }
        try {
            SimDisk purged = peer.storage().disk().durableCopy();
            List<String> removed = new ArrayList<>();
            for (String prefix : List.of("log.", "snapshot.")) {
                named(purged.list(DIRECTORY), prefix).stream().skip(KEPT).forEach(removed::add);
            }
            for (String name : removed) {
                purged.delete(DIRECTORY.resolve(name));
            }
            String intact = startOn(peer.storage().disk().durableCopy());
            String found = startOn(purged);
            if (!found.equals(intact)) {
                throw new Broken("Q13", peer + " has " + intact + ", but without " + removed + " it has " + found);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String startOn(SimDisk copy) throws IOException {
        try {
            RecoveredState state = new Recovery(copy, DIRECTORY, DIRECTORY, RecoveryOptions.defaults(0)).run();
            return "digest " + state.tree().digest() + " at zxid " + Long.toHexString(state.lastZxid());
        } catch (StorageProblem e) {
            return e.getMessage();
        }
    }

    @Test
    void aLogGrowsUntilTheNextSnapshot() {
        overwriteALargeTree(0);
    }

    @Test
    void aLogGrowsUntilTheNextSnapshotAlsoWithAutopurge() {
        overwriteALargeTree(KEPT);
    }

    private void overwriteALargeTree(int retain) {
        start(1, retain, 1_000);
        int logsBefore = logs().size();
        write(OVERWRITE, 120 * KB);

        assertThat(snapshots).as("one per 1/9 to 1/5 of the tree").isBetween(3, 7);
        assertThat(logs().size() - logsBefore).isBetween(snapshots - 1, snapshots + 1);
    }

    @Test
    void everySecondRestartCausesASnapshot() {
        start(1, 0, SETTLE_MS);
        for (int i = 0; i < 8; i++) {
            restart(server);
            write(OVERWRITE, KB);
            pass(3 * SNAPSHOT_MS);
        }
        assertThat(snapshots).isEqualTo(4);
    }

    @Test
    void aCrashLoopThatFinishesNoSnapshotBeginsNoFourthLog() {
        start(1, 0, SETTLE_MS);
        disks.get(server).slowDownSnapshotThread(SETTLE_MS);
        for (int i = 0; i < 6; i++) {
            restart(server);
            write(OVERWRITE, KB);
        }
        assertThat(snapshots).isZero();
    }

    @Test
    void theSizeLimitOfLogsHoldsAndCausesSnapshots() {
        start(1, 0, SETTLE_MS);
        disks.get(server).limitLogFiles(10 * KB);
        restart(server);
        int logsBefore = logs().size();
        write(OVERWRITE, 80 * KB);

        assertThat(logs().size() - logsBefore).isGreaterThanOrEqualTo(8);
        assertThat(snapshots).isBetween(3, (logs().size() - logsBefore + 1) / 2 + 1);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aPurgeScriptLosesNoDataDuringLeaderChangesAndCatchUps(long seed) {
        start(3, 0, SETTLE_MS);
        Luck luck = new Luck(seed);
        for (int round = 0; round < 8; round++) {
            SimPeer victim = luck.chance(0.6) ? stage.leaderOf() : stage.peer(luck.between(1, 3));
            writer.switchTo(OVERWRITE);
            if (luck.chance(0.6)) { // A leader goes on logging, and must truncate its log later.
                stage.isolate(victim.sid());
                pass(50);
                clients.network().breakLinksOf(victim.sid());
            } else {
                victim.kill("to miss writes");
            }
            write(OVERWRITE, luck.chance(0.3) ? SimStorage.DIFF_BYTES_MAX : 2 * KB);
            stage.mend();
            victim.boot();
            await(victim + " rejoins", victim::serves);
            write(OVERWRITE, KB);
            pass(3 * SNAPSHOT_MS);
        }
    }

    @Test
    void aSnapshotReplacesAVanishedSnapshot() {
        startWithTwoNeededLogs(1);
        deleteAndRestart(named(server.storage().files(), "snapshot.").get(0));
    }

    @Test
    void aSnapshotReplacesAVanishedLog() {
        startWithTwoNeededLogs(1);
        deleteAndRestart(logs().get(1));
    }

    @Test
    void aServerRollsItsLogWhenTheOpenLogFileIsDeleted() {
        startWithTwoNeededLogs(1);
        deleteAndRestart(logs().get(0));
    }

    private void deleteAndRestart(String name) {
        disks.get(server).delete(name);

        writer.switchTo(OVERWRITE);
        await("the server notices", () -> name.equals(missingFile()));
        await("a snapshot replaces the file", () -> missingFile() == null);
        write(OVERWRITE, KB);
        long digest = server.tree().digest();
        restart(server);

        assertThat(server.tree().digest()).isEqualTo(digest);
        assertThat(snapshots).isEqualTo(1);
    }

    @Test
    void anIdleServerRewritesItsVanishedSnapshot() {
        start(1, 0, SETTLE_MS);
        scriptRuns = false;
        pass(100);
        server.storage().snapshot(server.tree());
        await("the snapshot is written", () -> snapshots == 1);
        String name = named(server.storage().files(), "snapshot.").get(0);
        disks.get(server).delete(name);
        pass(3_000);

        assertThat(server.storage().files()).contains(name);
        assertThat(missingFile()).isNull();
        assertThat(snapshots).isEqualTo(2);
    }

    @Test
    void aServerWithoutALeaderReportsAVanishedFileAndTakesItsSnapshotWhenItRejoins() {
        startWithTwoNeededLogs(3);
        clients.cutOff(server.sid());
        String name = logs().get(1);
        disks.get(server).delete(name);
        pass(3_000);
        assertThat(missingFile()).isEqualTo(name);
        assertThat(snapshots).isZero();

        stage.mend();
        await("a snapshot replaces the file", () -> missingFile() == null);
        restart(server);
    }

    private void startWithTwoNeededLogs(int voters) {
        start(voters, 0, SETTLE_MS);
        scriptRuns = false;
        pass(100);
        server.storage().snapshot(server.tree());
        await("the snapshot is written", () -> snapshots == 1);
        for (int i = 0; i < 2; i++) {
            restart(server);
            write(OVERWRITE, KB);
            pass(100);
        }
        assertThat(snapshots).isEqualTo(1);
        snapshots = 0;
    }

    private String missingFile() {
        return server.storage().policy().neededFiles().firstMissing();
    }
}
