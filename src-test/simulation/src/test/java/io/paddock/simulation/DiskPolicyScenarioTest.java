package io.paddock.simulation;

import static io.paddock.server.space.DiskLevel.DELETES_ONLY;
import static io.paddock.server.space.DiskLevel.NORMAL;
import static io.paddock.server.space.DiskLevel.NO_GROWTH;
import static io.paddock.simulation.BulkWriter.Mode.DELETE;
import static io.paddock.simulation.BulkWriter.Mode.IDLE;
import static io.paddock.simulation.BulkWriter.Mode.LEAK;
import static io.paddock.simulation.BulkWriter.Mode.OVERWRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.ReserveFile;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The production disk policy on disks that fill. Every scenario also checks Q10 and Q11. */
class DiskPolicyScenarioTest {

    private static final long KB = 1 << 10;
    private static final long DISK_BYTES = 1_536 * KB;
    private static final int RETAIN = 3;
    private static final int EPHEMERAL = 1;

    private Stage stage;
    private ClientStage clients;
    private SimPeer server;
    private SmallDisk disk;
    private BulkWriter writer;

    /** Server 1 has the small disk. */
    private void start(int voters, int retain, int snapCount) {
        stage = ClientStage.stage(voters, 0, Variant.USUAL);
        server = stage.peer(1);
        disk = new SmallDisk(server, DISK_BYTES, retain);
        disk.snapshotEvery(snapCount);
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
    }

    private void startOneServer(int retain) {
        start(1, retain, Integer.MAX_VALUE);
    }

    private BulkWriter newWriter(int valueBytes, int window) {
        return new BulkWriter(clients.world(), new Luck(1), valueBytes, window, 10);
    }

    private void write(BulkWriter.Mode mode, long bytes) {
        long goal = writer.acceptedBytes() + bytes;
        writer.switchTo(mode);
        stage.await("the servers accept " + bytes + " bytes", () -> writer.acceptedBytes() >= goal);
        pause();
    }

    private void writeUntilRefused(BulkWriter.Mode mode) {
        long before = writer.refusals();
        writer.switchTo(mode);
        stage.await("a write is refused", () -> writer.refusals() > before);
    }

    private void pause() {
        writer.switchTo(IDLE);
        stage.await("all writes have a response", writer::isIdle);
    }

    private void deleteAll() {
        pause();
        writer.switchTo(DELETE);
        stage.await("all leaked znodes are deleted", writer::hasDeletedAll);
    }

    private void awaitLevel(DiskLevel level) {
        stage.await("the disk level is " + level, () -> server.space().measured() == level);
    }

    private void requireCreateSucceeds() {
        awaitLevel(NORMAL);
        stage.pass(100);
        List<Integer> errors = new ArrayList<>();
        ClientSession client = clients.connect(1);
        client.send(ClientStage.createRequest(Path.of("/again")), response -> errors.add(response.err()));
        clients.settle();
        assertThat(errors).containsExactly(0);
    }

    private List<SnapshotFile> snapshots() {
        try {
            return SnapshotFile.list(server.storage().disk(), SimStorage.DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restart() {
        server.kill("to restart");
        server.boot();
        assertThat(server.isUp()).as("the server starts").isTrue();
        stage.leaderOf(1);
    }

    // The default schedule.

    private void startWithDefaultSchedule(long treeBytes) {
        stage = ClientStage.stage(1, 0, Variant.USUAL);
        server = stage.peer(1);
        disk = new SmallDisk(server, 100 * DISK_BYTES, RETAIN);
        disk.snapshotByCost(4, 50 * KB, 1_000);
        disk.purgeBy(new PurgeRule(100 * KB));
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
        write(LEAK, treeBytes);
        stage.pass(2_000);
        writer = newWriter(1_000, 2);
    }

    /** ZooKeeper still counts the acknowledgement of a follower that has reconnected, so the follower must keep that transaction. */
    @Test
    void aFollowerRejectsARequestedSnapshotOfZooKeeperThatEndsBeforeItsLog() {
        rejoinAheadOfZooKeeper(SimPeer::requestSnapshot);
    }

    @Test
    void aFollowerRejectsATruncationOfWhatZooKeeperMayStillCommit() {
        rejoinAheadOfZooKeeper(follower -> {});
    }

    private void rejoinAheadOfZooKeeper(Consumer<SimPeer> afterRestart) {
        stage = ClientStage.stage(3, 0, Variant.USUAL);
        stage.peer(3).space().imitateZooKeeper();
        clients = new ClientStage(stage);
        ClientSession client = clients.connect(3);
        clients.settle();
        SimPeer follower = stage.peer(2);
        clients.hangDisks(900, 1, 3);
        client.send(ClientStage.set(ClientStage.A));
        stage.pass(100);
        long acknowledged = follower.durable().zxid;
        assertThat(acknowledged).isGreaterThan(stage.peer(3).tree().lastZxid());

        follower.kill("test");
        stage.boot(2);
        afterRestart.accept(follower);
        stage.await("that the follower serves again", follower::serves);
        assertThat(follower.durable().zxid).isGreaterThanOrEqualTo(acknowledged);
    }

    @Test
    void snapshotsOfALargeTreeWriteAtMostTenTimesTheLog() {
        startWithDefaultSchedule(200 * KB);
        List<Long> written = new ArrayList<>();
        disk.afterSnapshot(() -> written.add(server.tree().dataSize()));
        write(OVERWRITE, 150 * KB);

        assertThat(written.stream().mapToLong(bytes -> bytes).sum()).isBetween(200 * KB, 10 * 150 * KB);
    }

    @Test
    void aPurgeBySizeKeepsTheConfiguredNumberOfSnapshots() {
        startWithDefaultSchedule(200 * KB);
        write(OVERWRITE, 150 * KB);
        stage.pass(100);

        assertThat(snapshots()).hasSize(RETAIN);
    }

    private void startWithDefaults(long diskBytes) {
        stage = ClientStage.stage(1, 0, Variant.USUAL);
        server = stage.peer(1);
        disk = new SmallDisk(server, diskBytes, RETAIN);
        disk.useDefaults();
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
    }

    @Test
    void largeOverwritesStayWithinTheBudget() {
        startWithDefaults(DISK_BYTES);
        long freeBytes = disk.freeBytes();
        for (int i = 0; i < 20; i++) {
            write(OVERWRITE, 100 * KB);
            assertThat(freeBytes - disk.freeBytes()).isLessThan(DISK_BYTES / 2);
        }
    }

    @Test
    void restartsKeepADayOfHistoryEvenWhenDiskSpaceIsLow() {
        startWithDefaults(1L << 40);
        disk.leaveFree(100L << 30);
        List<String> files = server.storage().files();
        for (int i = 0; i < 6; i++) {
            write(OVERWRITE, KB);
            restart();
            stage.pass(1_500);
        }
        assertThat(server.storage().files()).containsAll(files);

        server.clock().jumpWall(PurgeRule.HISTORY.toMillis());
        restart();
        stage.pass(100);
        assertThat(snapshots()).hasSize(RETAIN);
    }

    // The server's own writes.

    @Test
    void overwritesAreNotRefusedDuringAVerySlowPurge() {
        startOneServer(RETAIN);
        disk.slowDownSnapshotThread(250);
        writer = newWriter(8_000, 16);
        write(OVERWRITE, 2 * DISK_BYTES);

        assertThat(writer.refusals()).isZero();
    }

    @Test
    void aLeakIsRefusedBeforeTheDiskIsFullAndDeletesReturnTheSpace() {
        startOneServer(RETAIN);
        writeUntilRefused(LEAK);
        stage.pass(500);
        assertThat(server.space().measured()).isEqualTo(NO_GROWTH);
        assertThat(writer.acceptedBytes()).isGreaterThan(DISK_BYTES / 4);

        deleteAll();
        stage.await("most of the disk is free", () -> disk.freeBytes() > DISK_BYTES * 3 / 4);
        requireCreateSucceeds();
    }

    /** While a start needs three logs, a write reopens the log that a compaction has just closed. */
    @Test
    void deletesReturnTheSpaceOfAThirdLog() {
        startOneServer(RETAIN);
        write(OVERWRITE, KB);
        write(LEAK, 500 * KB);
        stage.pass(2_000);
        disk.leaveFree(450 * KB); // No snapshot fits.
        awaitLevel(NO_GROWTH);
        for (int rolls = 0; rolls < 2; rolls++) {
            server.storage().log().roll();
            write(OVERWRITE, KB);
        }
        writeUntilRefused(OVERWRITE);
        pause();
        assertThat(server.storage().files())
                .filteredOn(name -> name.startsWith("log."))
                .hasSize(3);

        ClientSession client = clients.connect(1);
        disk.slowDownSnapshotThread(600);
        disk.beforeCompaction(() -> clients.world().agenda().after(100, () -> client.send(failingDeletes(1))));
        deleteAll();
        disk.removeForeignFile();
        stage.await("most of the disk is free", () -> disk.freeBytes() > DISK_BYTES * 3 / 4);
    }

    @Test
    void aBurstOfWritesIsRefusedBeforeItFillsTheDisk() {
        startOneServer(0);
        writer = newWriter(8_000, 400);
        long startMs = stage.nowMs();
        writeUntilRefused(OVERWRITE);
        assertThat(stage.nowMs() - startMs)
                .as("simulated ms; no write waits for the timer")
                .isLessThan(1_000);
        pause();
        assertThat(server.space().measured()).isEqualTo(DELETES_ONLY);
    }

    @Test
    void overwritesWaitForAPurgeInsteadOfBeingRefused() {
        startOneServer(RETAIN);
        disk.slowDownSnapshotThread(30);
        writer = newWriter(8_000, 16);
        write(LEAK, 200 * KB);
        write(OVERWRITE, 4 * DISK_BYTES);

        assertThat(writer.refusals()).isZero();
        assertThat(disk.holds()).isPositive();
    }

    @Test
    void theLogWaitsOnlyBrieflyForASnapshotThreadThatIsStuck() {
        startOneServer(RETAIN);
        disk.slowDownSnapshotThread(120_000);
        writeUntilRefused(OVERWRITE);
        pause();
        assertThat(disk.holds()).isPositive();
    }

    @Test
    void aCompactionProceedsWhenTheEndOfTheLogIsNeverCommitted() {
        stage = ClientStage.stage(3, 0, Variant.USUAL);
        server = stage.peer(3);
        disk = new SmallDisk(server, DISK_BYTES, RETAIN);
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
        write(OVERWRITE, 600 * KB);
        clients.hangDisks(5_000, 1, 2);
        writer.switchTo(OVERWRITE);
        stage.await(
                "the leader logs a write",
                () -> server.durable().zxid > server.tree().lastZxid());
        disk.leaveFree(350 * KB);

        stage.pass(2_000);
        assertThat(snapshots().get(0).zxid()).isPositive().isLessThan(server.durable().zxid);
    }

    @Test
    void aCompactionWaitsUntilTheEndOfTheLogIsApplied() {
        start(3, RETAIN, Integer.MAX_VALUE);
        write(OVERWRITE, 600 * KB);
        clients.hangDisks(5_000, 2, 3);
        writer.switchTo(OVERWRITE);
        stage.await(
                "server 1 logs a write",
                () -> server.durable().zxid > server.tree().lastZxid());
        writer.switchTo(IDLE);
        disk.beforeCompaction(() -> clients.hangDisks(50, 2, 3));
        disk.leaveFree(350 * KB);

        stage.pass(2_000);
        assertThat(server.storage().files()).noneMatch(name -> name.startsWith("log."));
    }

    @Test
    void withoutAutopurgeNothingIsRemovedAndDeletesStillFit() {
        startOneServer(0);
        write(LEAK, 100 * KB);
        List<String> files = server.storage().files();
        writeUntilRefused(OVERWRITE);
        stage.pass(2_000);
        assertThat(server.space().measured()).isEqualTo(DELETES_ONLY);

        deleteAll();
        assertThat(server.storage().files()).containsAll(files);
    }

    // Transactions that free nothing.

    private void reachTheFloor() {
        write(LEAK, 100 * KB);
        writeUntilRefused(OVERWRITE);
        pause();
        awaitLevel(DELETES_ONLY);
    }

    private static Multi failingDeletes(int count) {
        return new Multi(Collections.nCopies(count, new Delete(Path.of("/missing"), -1)));
    }

    private void useUpTheSlack() {
        ClientSession client = clients.connect(1);
        for (int i = 0; i < 200 && !server.process().space().isLogScarce(); i++) {
            client.send(failingDeletes(500));
            stage.pass(1_100); // Only a measurement shows which records went into preallocated space.
        }
        assertThat(server.process().space().isLogScarce()).isTrue();
    }

    @Test
    void sessionsAreNotLimitedWhileTheDiskFloorHasSpareSpace() {
        startOneServer(0);
        reachTheFloor();
        for (int i = 0; i < 250; i++) {
            ClientSession client = clients.newClient(30_000, List.of(new AuthId("ip", "127.0.0.2")));
            client.connect(server, 0);
            stage.await("the session is open", client::isEstablished);
            client.disconnect();
        }
        assertThat(server.tree().sessions()).hasSizeGreaterThan(250);
    }

    @Test
    void deletesThatKeepFailingAreRefusedWithoutATransaction() {
        startOneServer(0);
        reachTheFloor();
        stage.await(
                "the event loops know the level", () -> server.process().space().allowsOnlyDeletes());
        ClientSession client = clients.connect(1);
        List<Integer> errors = new ArrayList<>();
        for (int i = 1; i <= 2_000; i++) {
            client.send(new Delete(Path.of("/missing"), -1), response -> errors.add(response.err()));
            if (i % 50 == 0) {
                clients.settle();
            }
        }
        useUpTheSlack();
        long zxid = server.tree().lastZxid();
        client.send(new Delete(Path.of("/missing"), -1), response -> errors.add(response.err()));
        clients.settle();
        assertThat(server.tree().lastZxid()).isEqualTo(zxid);

        client.send(new Delete(ClientStage.A, -1), response -> errors.add(response.err()));
        clients.settle();
        assertThat(errors).startsWith(ErrorCode.NO_NODE.code()).endsWith(ErrorCode.QUOTA_EXCEEDED.code(), 0);
    }

    @Test
    void aClientThatOpensSessionsInALoopLeavesDiskSpaceForDeletes() {
        startOneServer(0);
        reachTheFloor();
        useUpTheSlack();
        for (int i = 0; i < 400; i++) {
            ClientSession client = clients.newClient(30_000, List.of(new AuthId("ip", "127.0.0.2")));
            client.connect(server, 0);
            stage.pass(15);
            client.disconnect();
        }
        assertThat(server.tree().sessions()).hasSizeLessThan(200);

        clients.connect(1).send(new Delete(ClientStage.A, -1));
        clients.settle();
        assertThat(stage.has(server, "/a")).isFalse();
    }

    @Test
    void aLeaderLeavesTheSpaceThatItsNextStartNeeds() {
        startOneServer(0);
        exhaustTheFloorAndRecover();
    }

    @Test
    void aStandaloneServerLeavesTheSpaceThatItsNextStartNeeds() {
        stage = ClientStage.stage(1, 0, Variant.USUAL);
        server = stage.peer(1);
        server.runStandalone();
        disk = new SmallDisk(server, DISK_BYTES, 0);
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
        exhaustTheFloorAndRecover();
    }

    private void exhaustTheFloorAndRecover() {
        reachTheFloor();
        for (int restarts = 0; restarts < 2; restarts++) {
            ClientSession client = clients.newClient(30_000, ClientSession.ANYBODY);
            client.connect(server, 0);
            stage.pass(100);
            for (int i = 0; i < 60 && client.isEstablished(); i++) {
                client.send(failingDeletes(500));
            }
            stage.pass(12_000);
            client.disconnect();
            if (restarts == 0) {
                restart();
            }
        }
        SimProcess process = server.process();
        disk.enlarge();
        stage.pass(5_000);
        requireCreateSucceeds();
        assertThat(server.process()).isSameAs(process);
    }

    // Purges.

    @Test
    void aLowDiskKeepsTheConfiguredSnapshotsUntilWritesAreAtRisk() {
        start(1, RETAIN, 8);
        write(OVERWRITE, 500 * KB);
        assertThat(snapshots()).hasSizeGreaterThan(RETAIN);

        disk.leaveFree(400 * KB);
        stage.pass(2_000);
        assertThat(snapshots()).hasSize(RETAIN);

        disk.leaveFree(200 * KB);
        stage.pass(12_000);
        assertThat(snapshots()).hasSize(1);
    }

    @Test
    void aSessionCannotResumeWhileItsExpiryWaitsForSpace() {
        startOneServer(0);
        ClientSession late = clients.connect(1, 2_000);
        for (int i = 0; i < 25; i++) { // The expiry lists these paths, so it is larger than the reserve file.
            Path path = Path.of("/" + "e".repeat(8_000) + i);
            late.send(new Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, EPHEMERAL, 0));
            clients.settle();
        }
        late.disconnect();
        disk.leaveFree(0);
        stage.pass(3_000);
        assertThat(clients.world().workload().wasExpiryProposed(late.id())).isFalse();

        late.connect(server, 0);
        stage.pass(300);
        assertThat(late.isEstablished()).isFalse();

        disk.removeForeignFile();
        stage.await("the client learns of the expiry", late::isExpired);
    }

    @Test
    void aPurgeNeverReliesOnACorruptSnapshot() {
        startOneServer(RETAIN);
        write(LEAK, 50 * KB);
        disk.afterSnapshot(() -> {
            try {
                server.storage().disk().flip(snapshots().get(0).path(), 20_000, 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        writeUntilRefused(OVERWRITE);
        pause();
        assertThat(snapshots()).hasSizeGreaterThan(1);

        long zxid = server.tree().lastZxid();
        restart();
        assertThat(server.tree().lastZxid()).isGreaterThanOrEqualTo(zxid);
    }

    @Test
    void aPurgeKeepsTheOpenLogFile() {
        startOneServer(RETAIN);
        write(OVERWRITE, 20 * KB);
        server.storage().snapshot(server.tree());
        stage.pass(100);
        disk.leaveFree(200 * KB);
        stage.pass(2_000);
        assertThat(snapshots()).hasSize(1);
        disk.removeForeignFile();
        requireCreateSucceeds();

        restart();
        assertThat(stage.has(server, "/again")).isTrue();
    }

    /** The witness checks at each start that nothing acknowledged is missing. */
    @Test
    void aPowerLossAtAnyPointOfACompactionLosesNothing() {
        startOneServer(RETAIN);
        write(LEAK, 100 * KB);
        for (int changes = 0; changes < 24; changes++) {
            int before = changes;
            SimDisk device = server.storage().disk();
            disk.beforeCompaction(() -> {
                disk.beforeCompaction(() -> {});
                device.losePowerAfter(before);
            });
            writer.switchTo(OVERWRITE);
            stage.await("the power fails", () -> !server.isUp());
            server.boot();
            stage.leaderOf(1);
        }
        write(OVERWRITE, DISK_BYTES);
    }

    // Another program's writes.

    @Test
    void theReserveFileLetsAServerDeleteAndRestartOnADiskThatAnotherProgramHasFilled() {
        startOneServer(0);
        while (server.currentEpochOnDisk() < 9) { // Epoch 10 needs new files.
            restart();
        }
        writer = newWriter(10, 20);
        write(LEAK, 2_000);
        disk.leaveFree(0);
        awaitLevel(DELETES_ONLY);
        SimProcess process = server.process();
        deleteAll();
        assertThat(server.process()).isSameAs(process);

        server.kill("to restart");
        disk.leaveFree(0);
        server.boot();
        process = server.process();
        disk.leaveFree(0); // The program also takes what the start has freed.
        stage.leaderOf(1);
        assertThat(server.process()).isSameAs(process);

        disk.removeForeignFile();
        requireCreateSucceeds();
    }

    @Test
    void theReserveFileGrowsBackWhenSpaceReturns() throws IOException {
        startOneServer(0);
        java.nio.file.Path file = SimStorage.DIRECTORY.resolve(ReserveFile.NAME);
        long bytes = server.storage().disk().size(file);
        disk.leaveFree(0);
        restart();
        stage.pass(1_000);
        assertThat(server.storage().disk().size(file)).isLessThan(bytes);

        disk.removeForeignFile();
        stage.pass(12_000);
        assertThat(server.storage().disk().size(file)).isEqualTo(bytes);
    }

    @Test
    void aStartOnAFullDiskPurgesOldSnapshots() throws IOException {
        start(1, RETAIN, 8);
        write(OVERWRITE, 200 * KB);
        server.kill("to restart");
        server.storage().disk().delete(SimStorage.DIRECTORY.resolve(ReserveFile.NAME));
        disk.leaveFree(0);

        restart();
        assertThat(snapshots()).hasSize(1);
    }

    @Test
    void theDiskLevelDoesNotFlapAtTheReserve() {
        startOneServer(0);
        long freeBytes = 400 * KB;
        for (; server.space().measured() == NORMAL; freeBytes -= 8 * KB) {
            disk.leaveFree(freeBytes);
            stage.pass(1_100);
        }
        disk.leaveFree(freeBytes + 24 * KB);
        stage.pass(3_000);
        assertThat(server.space().measured()).isEqualTo(NO_GROWTH);

        disk.removeForeignFile();
        requireCreateSucceeds();
    }

    @Test
    void aSnapshotDoesNotBeginWithoutSpaceToSpare() {
        startOneServer(0);
        write(LEAK, 300 * KB);
        disk.leaveFree(350 * KB);
        stage.pass(1_100);
        server.storage().snapshot(server.tree());
        stage.pass(100);
        assertThat(disk.freeBytes()).isEqualTo(350 * KB);
    }

    @Test
    void aSnapshotIsAbortedWhenTheDiskFillsMeanwhile() {
        startOneServer(0);
        write(LEAK, 100 * KB);
        stage.pass(1_100);
        disk.duringSnapshot(() -> {
            disk.duringSnapshot(() -> {});
            disk.leaveFree(0);
        });
        server.storage().snapshot(server.tree());
        stage.pass(100);
        assertThat(snapshots()).hasSize(1);
        deleteAll();
    }

    // A follower's disk.

    @Test
    void aFollowerWithoutSpaceLeavesTheQuorumAndRejoinsAfterTheDeletes() {
        start(3, RETAIN, Integer.MAX_VALUE);
        write(LEAK, DISK_BYTES * 5 / 4);
        stage.pass(5_000);
        assertThat(server.isUp()).isTrue();
        assertThat(server.serves()).isFalse();
        assertThat(writer.refusals()).isZero();

        deleteAll();
        stage.leaderOf(1, 2, 3);
        requireCreateSucceeds();
    }

    @Test
    void theCopyOfDivergedTransactionsLeavesSpaceForTheLeadersSnapshot() {
        stage = ClientStage.stage(3, 0, Variant.USUAL);
        server = stage.peer(3);
        disk = new SmallDisk(server, DISK_BYTES, RETAIN);
        clients = new ClientStage(stage);
        writer = newWriter(8_000, 2);
        write(LEAK, 300 * KB);
        writer.stop();
        ClientSession client = clients.connect(3);
        stage.isolate(3);
        client.send(new SetData(ClientStage.A, new byte[30_000], -1));
        stage.await(
                "the leader logs the write",
                () -> server.durable().zxid > server.tree().lastZxid());
        clients.network().breakLinksOf(3);
        clients.replaceLeader(1, 2);
        stage.mend();

        disk.leaveFree(280 * KB); // The snapshot fits only with a part of the reserve file.
        server.boot();
        SimProcess process = server.process();
        stage.leaderOf(1, 2, 3);
        assertThat(server.process()).isSameAs(process);
        assertThat(server.storage().files()).contains("paddock.diverged-1-log");
    }

    /** Each start finds a smaller reserve file, so the follower may fill more of the disk each time. */
    @Test
    void aFollowerLeavesTheSpaceThatItsNextStartNeeds() {
        start(3, RETAIN, Integer.MAX_VALUE);
        write(LEAK, DISK_BYTES * 5 / 4);
        for (int restarts = 0; restarts < 4; restarts++) {
            stage.pass(5_000);
            server.kill("to restart");
            server.boot();
            assertThat(server.isUp()).as("the server starts").isTrue();
        }
    }
}
