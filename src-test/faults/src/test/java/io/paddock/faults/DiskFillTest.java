package io.paddock.faults;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Server processes on tmpfs mounts that fill. It needs root, and {@code src-test/faults/fill-disks} runs it. */
@EnabledIfSystemProperty(
        named = "paddock.fillDisks",
        matches = "true",
        disabledReason = "run src-test/faults/fill-disks")
class DiskFillTest {

    private static final long MB = 1 << 20;
    private static final int SMALL_MB = 24;
    private static final int LARGE_MB = 256;
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String LEFT_THE_QUORUM = "this server's disk has no space for more transactions";

    @TempDir
    private Path directory;

    private final List<SmallDisk> disks = new ArrayList<>();

    @AfterEach
    void unmount() throws IOException {
        for (SmallDisk disk : disks) {
            disk.close();
        }
    }

    @ParameterizedTest(name = "values of {0} bytes")
    @ValueSource(ints = {0, 10_000, 1_000_000})
    void standaloneSurvivesALeakAndItsRetries(int valueBytes) throws IOException {
        try (ServerProcess server = on(mount("data", SMALL_MB)).start();
                DiskLeak leak = new DiskLeak(server.port(), valueBytes)) {
            assertThat(leak.grow(2 * SMALL_MB * MB)).isTrue();
            assertThat(server.log()).contains("Disk space is low", "Disk level NO_GROWTH");
            assertThat(DiskLeak.tryCreate(server.port(), true)).isZero();
            leak.retry(valueBytes == 10_000 ? 400_000 : 10_000); // Their error transactions would fill the disk.
            assertRecovers(leak, List.of(server));
        }
    }

    @ParameterizedTest(name = "values of {0} bytes")
    @ValueSource(ints = {10_000, 1_000_000})
    void standaloneAcceptsOverwritesWithoutEnd(int valueBytes) throws IOException {
        try (ServerProcess server = on(mount("data", SMALL_MB)).start();
                DiskLeak leak = new DiskLeak(server.port(), valueBytes)) {
            assertThat(leak.overwrite(10 * SMALL_MB * MB)).isZero();
            leak.assertLockIsHeld();
        }
    }

    @ParameterizedTest(name = "the log disk is the small one: {0}")
    @ValueSource(booleans = {true, false})
    void standaloneWatchesSeparateDirectories(boolean logIsSmall) throws IOException {
        ServerSetup setup = on(mount("data", logIsSmall ? 2 * SMALL_MB : SMALL_MB))
                .config(
                        "dataLogDir",
                        mount("log", logIsSmall ? SMALL_MB / 2 : LARGE_MB)
                                .directory()
                                .toString());
        try (ServerProcess server = setup.start();
                DiskLeak leak = new DiskLeak(server.port(), 10_000)) {
            assertThat(leak.grow(LARGE_MB * MB)).isTrue();
            leak.overwrite(2 * SMALL_MB * MB);
            assertRecovers(leak, List.of(server));
        }
    }

    @Test
    void standaloneWithoutAutopurgeReachesTheDeletesOnlyLevel() throws IOException {
        try (ServerProcess server = on(mount("data", SMALL_MB))
                        .config("autopurge.purgeInterval", "0")
                        .start();
                DiskLeak leak = new DiskLeak(server.port(), 10_000)) {
            assertThat(leak.grow(2 * SMALL_MB * MB)).isTrue();
            assertThat(leak.overwrite(2 * SMALL_MB * MB)).isPositive();
            leak.retry(100_000);
            assertThat(server.log())
                    .contains("Disk level DELETES_ONLY", "zkCleanup.sh --keep-one")
                    .doesNotContain("Removing file");
            leak.deleteAll();
            leak.assertLockIsHeld();
        }
    }

    /**
     * The leader accepts writes while a quorum has disk space (decision 0033). Servers take snapshots and purge at different moments, so one
     * server may leave the quorum even if the disks are equal. The test then deletes that server's data, because the other two form the quorum.
     */
    @ParameterizedTest(name = "the disk of server 3 fills first: {0}")
    @ValueSource(booleans = {false, true})
    void ensembleSurvivesWhenAllDisksFill(boolean thirdFillsFirst) throws IOException {
        try (TestEnsemble ensemble = ensemble(SMALL_MB, SMALL_MB, SMALL_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(3).port(), 10_000)) {
            if (thirdFillsFirst) {
                disk(3).fillUpTo(SMALL_MB * MB / 3);
            }
            try {
                fill(leak);
            } catch (EOFException | SocketException disconnected) {
                if (!ensemble.server(3).log().contains(LEFT_THE_QUORUM)) {
                    throw disconnected;
                }
                leak.moveTo(ensemble.server(1).port());
                fill(leak);
            }

            long wiped = eventually(SOON, () -> followerToWipe(ensemble));
            if (wiped == 3) {
                leak.moveTo(ensemble.server(1).port());
            }
            ensemble.server(wiped).kill();
            for (Path file : FileTree.list(disk(wiped).directory().resolve("version-2"))) {
                Files.delete(file);
            }
            if (thirdFillsFirst) {
                assertThat(wiped).isEqualTo(3);
                assertThat(ensemble.server(3).log()).contains(LEFT_THE_QUORUM);
                disk(3).clear();
            }
            ensemble.server(wiped).begin();
            ensemble.awaitServing(SOON);
            assertRecovers(leak, servers(ensemble));
        }
    }

    @Test
    void followerRejoinsAfterDeletesWhenAllDisksFill() throws IOException {
        try (TestEnsemble ensemble = ensemble(SMALL_MB, SMALL_MB / 3, SMALL_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(3).port(), 10_000)) {
            fill(leak);
            ensemble.awaitMode(2, null, SOON);
            assertThat(ensemble.server(2).log()).contains(LEFT_THE_QUORUM);
            assertRecovers(leak, servers(ensemble));
        }
    }

    @Test
    void leaderWithALargeDiskDoesNotOverrunItsOnlyFollower() throws IOException {
        try (TestEnsemble ensemble = ensemble(SMALL_MB, LARGE_MB, LARGE_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(3).port(), 40_000)) {
            ensemble.server(2).kill();
            fill(leak);
            assertThat(ensemble.server(1).log()).doesNotContain(LEFT_THE_QUORUM);
            assertRecovers(leak, List.of(ensemble.server(1), ensemble.server(3)));
        }
    }

    private static void fill(DiskLeak leak) throws IOException {
        leak.overwrite(4 * SMALL_MB * MB);
        assertThat(leak.grow(2 * SMALL_MB * MB)).isTrue();
        leak.retry(100_000);
        leak.overwrite(SMALL_MB * MB);
    }

    /** Returns the follower that ran out of space, or else the one with less free space. Fails until the other follower has caught up. */
    private long followerToWipe(TestEnsemble ensemble) throws IOException {
        long leader = ensemble.leader();
        assertThat(leader).as("the leader").isPositive();
        List<String> zxid = zxidLine(ensemble.server(leader));
        long first = leader == 1 ? 2 : 1;
        long second = leader == 3 ? 2 : 3;
        boolean firstIsCurrent = zxidLine(ensemble.server(first)).equals(zxid);
        boolean secondIsCurrent = zxidLine(ensemble.server(second)).equals(zxid);
        assertThat(!zxid.isEmpty() && (firstIsCurrent || secondIsCurrent))
                .as("a quorum serves")
                .isTrue();
        if (firstIsCurrent && secondIsCurrent) {
            return freeBytes(disk(first)) < freeBytes(disk(second)) ? first : second;
        }
        long behind = firstIsCurrent ? second : first;
        assertThat(ensemble.mode(behind))
                .as("the mode of a follower that is behind")
                .isNull();
        assertThat(ensemble.server(behind).log()).contains(LEFT_THE_QUORUM);
        return behind;
    }

    /** Returns the Zxid line of srvr, or an empty list if the server does not serve. */
    private static List<String> zxidLine(ServerProcess server) throws IOException {
        return server.ask("srvr")
                .lines()
                .filter(line -> line.startsWith("Zxid:"))
                .toList();
    }

    @ParameterizedTest(name = "server {0} has the small disk, and server 3 leads")
    @ValueSource(ints = {1, 3})
    void ensembleKeepsServingWhenOneDiskFills(int small) throws IOException {
        try (TestEnsemble ensemble =
                        ensemble(small == 1 ? SMALL_MB : LARGE_MB, LARGE_MB, small == 3 ? SMALL_MB : LARGE_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(2).port(), 10_000)) {
            assertThat(leak.grow(2 * SMALL_MB * MB)).as("a write was refused").isFalse();
            ensemble.server(small)
                    .awaitLog(
                            SOON,
                            "No disk space for the leader's transactions",
                            "this server's disk has no space for it");
            assertThat(ensemble.leader()).isNotEqualTo(small);
            assertRecovers(leak, servers(ensemble));
        }
    }

    @Test
    void ensembleRestartsOnDisksThatAnotherProgramHasFilled() throws IOException {
        try (TestEnsemble ensemble = ensemble(SMALL_MB, SMALL_MB, SMALL_MB)) {
            try (DiskLeak leak = new DiskLeak(ensemble.server(3).port(), 1_000)) {
                leak.grow(2 * MB);
                for (SmallDisk disk : disks) {
                    disk.fillUpTo(0);
                }
                keepFullUntilEphemeralsAreRefused(ensemble.server(3));
                leak.deleteAll();
            }
            for (long sid : ensemble.sids()) {
                ensemble.server(sid).kill();
                disk(sid).fillUpTo(0);
            }
            ensemble.start(SOON);
            assertThat(DiskLeak.tryCreate(ensemble.server(1).port(), false)).isEqualTo(DiskLeak.REFUSED);
            keepFullUntilEphemeralsAreRefused(ensemble.server(1));
            for (SmallDisk disk : disks) {
                disk.clear();
            }
            eventually(
                    SOON,
                    () -> assertThat(DiskLeak.tryCreate(ensemble.server(1).port(), false))
                            .isZero());
        }
    }

    /** A server may purge after its disk was filled. That frees enough space for small ephemeral znodes. */
    private void keepFullUntilEphemeralsAreRefused(ServerProcess server) {
        eventually(SOON, () -> {
            for (SmallDisk disk : disks) {
                disk.fillUpTo(MB / 4);
            }
            assertThat(DiskLeak.tryCreate(server.port(), true)).isEqualTo(DiskLeak.REFUSED);
        });
    }

    /** After the deletes, every server serves the small tree and accepts growth, and the small disks are mostly free. */
    private void assertRecovers(DiskLeak leak, List<ServerProcess> servers) throws IOException {
        leak.assertLockIsHeld();
        leak.deleteAll();
        for (ServerProcess server : servers) {
            eventually(SOON, () -> assertThat(server.ask("srvr")).contains("Node count: 6\n"));
            eventually(
                    SOON,
                    () -> assertThat(DiskLeak.tryCreate(server.port(), false)).isZero());
            assertThat(server.log()).doesNotContain("Severe unrecoverable error");
        }
        for (SmallDisk disk : disks) {
            long totalBytes = disk.directory().toFile().getTotalSpace();
            if (totalBytes < LARGE_MB * MB) {
                eventually(SOON, () -> assertThat(freeBytes(disk)).isGreaterThan(totalBytes * 3 / 4));
            }
        }
        leak.assertLockIsHeld();
    }

    private SmallDisk disk(long sid) {
        return disks.get((int) sid - 1);
    }

    private static long freeBytes(SmallDisk disk) {
        return disk.directory().toFile().getUsableSpace();
    }

    private ServerSetup on(SmallDisk disk) {
        return Servers.quick(directory)
                .jvm("-Xmx256m")
                .config("dataDir", disk.directory().toString())
                .config("maxSessionTimeout", "" + DiskLeak.SESSION_TIMEOUT_MS);
    }

    private TestEnsemble ensemble(int... sizesMb) throws IOException {
        for (int i = 0; i < sizesMb.length; i++) {
            mount("server" + (i + 1) + "/data", sizesMb[i]);
        }
        TestEnsemble ensemble = TestEnsemble.of(
                directory,
                Collections.nCopies(sizesMb.length, Installation.underTest()),
                0,
                setup -> setup.config("maxSessionTimeout", "" + DiskLeak.SESSION_TIMEOUT_MS));
        try {
            ensemble.startLedByTheThird(SOON);
        } catch (IOException | RuntimeException e) {
            ensemble.close();
            throw e;
        }
        return ensemble;
    }

    private static List<ServerProcess> servers(TestEnsemble ensemble) {
        return ensemble.sids().stream().map(ensemble::server).toList();
    }

    private SmallDisk mount(String name, int sizeMb) throws IOException {
        SmallDisk disk = SmallDisk.mount(Files.createDirectories(directory.resolve(name)), sizeMb);
        assumeThat(disk).as("needs Linux and root, to mount a tmpfs").isNotNull();
        disks.add(disk);
        return disk;
    }
}
