package io.paddock.faults;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers in this process on small disks. {@link DiskFillTest} does the same with processes and real file systems. */
@Tag("long")
class DiskReserveTest {

    private static final long MB = 1 << 20;
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration LEADER_WAIT = Duration.ofMillis(2_900);

    @TempDir
    private Path directory;

    private final QuotaDisk disk = new QuotaDisk(24 * MB);
    private final List<EmbeddedServer> servers = new ArrayList<>();

    @AfterEach
    void noServerHasFailed() {
        servers.forEach(EmbeddedServer::kill);
        assertThat(servers).allSatisfy(server -> assertThat(server.failure()).isNull());
    }

    @Test
    void aLeakIsRefusedAndDeletesBringTheSpaceBack() throws IOException {
        EmbeddedServer server = start(configuration("data"), disk);
        try (DiskLeak leak = new DiskLeak(port(server), 10_000)) {
            assertThat(leak.grow(48 * MB)).isTrue();
            assertThat(disk.ownBytes()).isGreaterThan(8 * MB);
            assertThat(usage(server).level()).isEqualTo(DiskLevel.NO_GROWTH);
            assertThat(DiskLeak.tryCreate(port(server), true)).isZero();
            leak.overwrite(30 * MB);
            leak.deleteAll();
            eventually(SOON, () -> assertThat(disk.ownBytes()).isLessThan(4 * MB));
            eventually(
                    SOON,
                    () -> assertThat(DiskLeak.tryCreate(port(server), false)).isZero());
            leak.assertLockIsHeld();
        }
        server.kill();
        try (RawClient client = RawClient.session(port(start(configuration("data"), disk)))) {
            client.ok(Op.EXISTS, Requests.read("/lock", false));
            assertThat(client.call(Op.EXISTS, Requests.read("/leak", false)).err())
                    .isNotZero();
        }
    }

    @Test
    void anotherProgramFillsTheDiskAndTheServerRestartsOnIt() throws IOException {
        // Without snapCount the log rolls at random sizes, and a purge may then free more than the deletes need.
        EmbeddedServer first = start(configuration("data").set("snapCount", "100000"), disk);
        try (DiskLeak leak = new DiskLeak(port(first), 1_000)) {
            leak.grow(MB);
            disk.fillUpTo(0);
            eventually(SOON, () -> assertThat(usage(first).level()).isEqualTo(DiskLevel.DELETES_ONLY));
            leak.deleteAll();
        }
        first.close();
        disk.fillUpTo(0);
        int port = port(start(configuration("data"), disk));
        assertThat(DiskLeak.tryCreate(port, true)).as("the first request").isEqualTo(DiskLeak.REFUSED);
        disk.clear();
        eventually(SOON, () -> assertThat(DiskLeak.tryCreate(port, false)).isZero());
    }

    @Test
    void aLargeDiskThatIs95PercentFullOnlyWarns() throws IOException {
        QuotaDisk large = new QuotaDisk(2L << 40);
        large.fillUpTo(100L << 30);
        EmbeddedServer server = start(configuration("data"), large);
        assertThat(DiskLeak.tryCreate(port(server), false)).isZero();
        assertThat(usage(server).log().low()).isTrue();
        assertThat(usage(server).log().reserveBytes()).isLessThan(65 * MB);
    }

    @Test
    void theKeySetsTheReserveOrDisablesIt() throws IOException {
        disk.fillUpTo(15 * MB);
        EmbeddedServer strict = start(configuration("strict").set("diskReserveBytes", "" + 20 * MB), disk);
        assertThat(DiskLeak.tryCreate(port(strict), false)).isEqualTo(DiskLeak.REFUSED);
        assertThat(DiskLeak.tryCreate(port(strict), true)).isZero();
        strict.close();
        disk.fillUpTo(MB);
        EmbeddedServer off = start(configuration("off").set("diskReserveBytes", "-1"), disk);
        assertThat(DiskLeak.tryCreate(port(off), false)).isZero();
    }

    @Test
    void withoutAutopurgeNothingIsRemovedAndAFullStartNamesTheCommand() throws IOException {
        Path files = directory.resolve("data/version-2");
        Configuration configuration =
                configuration("data").set("autopurge.purgeInterval", "0").set("preAllocSize", "1");
        EmbeddedServer server = start(configuration, disk);
        try (DiskLeak leak = new DiskLeak(port(server), 10_000)) {
            assertThat(leak.overwrite(30 * MB)).isPositive();
            eventually(SOON, () -> {
                DiskLeak.tryCreate(port(server), false); // The newest log always stays, and a session begins another.
                assertThat(new Retention(disk, files, files).removableButOne()).contains(files.resolve("log.1"));
            });
        }
        server.close();
        assertThat(disk.list(files)).contains("snapshot.0", "log.1");
        disk.delete(files.resolve("paddock.reserve"));
        disk.fillUpTo(0);
        assertThatThrownBy(() -> start(configuration, disk))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("is full")
                .hasMessageContaining("bin/zkCleanup.sh --keep-one");
        Retention cleanup = new Retention(disk, files, files);
        cleanup.remove(cleanup.removableButOne());
        assertThat(DiskLeak.tryCreate(port(start(configuration, disk)), false)).isZero();
    }

    @Test
    void aFollowerWithoutSpaceLeavesTheQuorumAndRejoinsAfterTheDeletes() throws IOException {
        List<Integer> ports = FreePorts.some(6);
        List<EmbeddedServer> members = new ArrayList<>();
        for (int sid = 3; sid >= 1; sid--) {
            members.add(start(member(sid, ports), new QuotaDisk(sid == 1 ? 8 * MB : 1024 * MB)));
        }
        EmbeddedServer small = members.get(2);
        eventually(SOON, () -> assertThat(members).allMatch(EmbeddedServer::isServing));
        try (DiskLeak leak = new DiskLeak(port(members.get(0)), 2_000)) {
            assertThat(leak.grow(9 * MB)).isFalse();
            eventually(SOON, () -> assertThat(small.isServing()).isFalse());
            leak.deleteAll();
            eventually(
                    SOON,
                    () -> assertThat(FourLetterWord.ask(port(small), "srvr"))
                            .contains("Mode: follower", "Node count: 6\n"));
            eventually(SOON, () -> assertThat(usage(small).level()).isEqualTo(DiskLevel.NORMAL));
            leak.assertLockIsHeld();
        }
    }

    @Test
    void noWriteIsRefusedWhenTheDiskOfTheLeaderFillsWhileAServerRestarts() throws Exception {
        List<Integer> ports = FreePorts.some(6);
        List<QuotaDisk> disks = List.of(disk, new QuotaDisk(24 * MB), new QuotaDisk(24 * MB));
        for (int sid = 1; sid <= 3; sid++) {
            start(member(sid, ports), disks.get(sid - 1));
        }
        eventually(SOON, () -> assertThat(servers).allMatch(EmbeddedServer::isServing));
        int leader = 0;
        while (!FourLetterWord.ask(port(servers.get(leader)), "srvr").contains("Mode: leader")) {
            leader++;
        }
        EmbeddedServer full = servers.get(leader);
        int absent = (leader + 1) % 3;
        try (RawClient client = RawClient.session(port(servers.get((leader + 2) % 3)), DiskLeak.SESSION_TIMEOUT_MS)) {
            servers.get(absent).kill();
            long filledNanos = System.nanoTime();
            disks.get(leader).fillUpTo(MB);
            eventually(SOON, () -> assertThat(usage(full).level()).isEqualTo(DiskLevel.DELETES_ONLY));
            FutureTask<EmbeddedServer> restart =
                    new FutureTask<>(() -> start(member(absent + 1, ports), disks.get(absent)));
            new Thread(restart, "restart").start();
            try {
                for (int i = 0;
                        i < 200 || FourLetterWord.ask(port(full), "srvr").contains("Mode: leader");
                        i++) {
                    int err = client.call(Op.CREATE, Requests.create("/n" + i, new byte[10], 0))
                            .err();
                    // On a slow machine the restart may outlast the leader's wait.
                    if (System.nanoTime() - filledNanos < LEADER_WAIT.toNanos()) {
                        assertThat(err).as("create %d", i).isZero();
                    }
                }
            } finally {
                restart.get();
            }
            eventually(
                    SOON,
                    () -> assertThat(DiskLeak.tryCreate(port(restart.get()), false))
                            .isZero());
        }
    }

    private Configuration member(int sid, List<Integer> ports) throws IOException {
        Configuration configuration =
                configuration("data" + sid).set("initLimit", "10").set("syncLimit", "5");
        for (int peer = 0; peer < 3; peer++) {
            configuration.set("server." + (peer + 1), "127.0.0.1:" + ports.get(peer) + ":" + ports.get(3 + peer));
        }
        Files.writeString(
                Files.createDirectories(directory.resolve("data" + sid)).resolve("myid"), "" + sid);
        return configuration;
    }

    private Configuration configuration(String name) {
        return new Configuration()
                .withoutSystemProperties()
                .dataDir(directory.resolve(name))
                .clientPort(0)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false")
                .set("maxSessionTimeout", "" + DiskLeak.SESSION_TIMEOUT_MS);
    }

    private EmbeddedServer start(Configuration configuration, QuotaDisk on) throws IOException {
        EmbeddedServer server = EmbeddedServer.start(configuration, (thread, cause) -> {}, Machine.with(on));
        servers.add(server);
        return server;
    }

    private static int port(EmbeddedServer server) {
        return server.clientAddress().getPort();
    }

    private static DiskUsage usage(EmbeddedServer server) {
        return server.server().parts().database().diskUsage();
    }
}
