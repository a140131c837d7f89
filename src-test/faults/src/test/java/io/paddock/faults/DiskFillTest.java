package io.paddock.faults;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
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
    void standaloneWithoutAutopurgeEndsAtDeletesOnly() throws IOException {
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

    @Test
    void ensembleSurvivesWhenAllDisksFill() throws IOException {
        try (TestEnsemble ensemble = ensemble(SMALL_MB, SMALL_MB, SMALL_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(3).port(), 10_000)) {
            leak.overwrite(4 * SMALL_MB * MB);
            assertThat(leak.grow(2 * SMALL_MB * MB)).isTrue();
            leak.retry(100_000);
            leak.overwrite(SMALL_MB * MB);

            long wiped = ensemble.leader() == 1 ? 2 : 1;
            ensemble.server(wiped).kill();
            try (Stream<Path> files =
                    Files.list(disks.get((int) wiped - 1).directory().resolve("version-2"))) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            ensemble.server(wiped).begin();
            ensemble.awaitServing(SOON);
            assertRecovers(leak, servers(ensemble));
        }
    }

    @ParameterizedTest(name = "server {0} has the small disk, and server 3 leads")
    @ValueSource(ints = {1, 3})
    void ensembleGoesOnWhenOneDiskFills(int small) throws IOException {
        try (TestEnsemble ensemble =
                        ensemble(small == 1 ? SMALL_MB : LARGE_MB, LARGE_MB, small == 3 ? SMALL_MB : LARGE_MB);
                DiskLeak leak = new DiskLeak(ensemble.server(2).port(), 10_000)) {
            assertThat(leak.grow(2 * SMALL_MB * MB)).as("a write was refused").isFalse();
            eventually(
                    SOON,
                    () -> assertThat(ensemble.server(small).log())
                            .contains(
                                    "No disk space for the leader's transactions",
                                    "this server's disk has no space for it"));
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
                disks.get((int) sid - 1).fillUpTo(0);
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
                eventually(
                        SOON,
                        () -> assertThat(disk.directory().toFile().getUsableSpace())
                                .isGreaterThan(totalBytes * 3 / 4));
            }
        }
        leak.assertLockIsHeld();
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
