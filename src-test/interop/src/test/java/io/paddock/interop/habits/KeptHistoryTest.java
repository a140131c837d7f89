package io.paddock.interop.habits;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starting Paddock deletes neither an operator's copies of data files nor the files that ZooKeeper would keep. */
@Tag("long")
class KeptHistoryTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String STAYS = "Autopurge is off";
    private static final String GOES = "Autopurge runs every";

    @TempDir
    private Path directory;

    @Test
    void zooKeepersFilesAreKeptUntilPurgingIsConfigured() throws IOException {
        run(Installation.apache(), 5);
        SortedSet<String> theirs = files();
        assertThat(theirs).hasSizeGreaterThan(8);
        for (int start = 0; start < 2; start++) {
            assertThat(run(Installation.paddock(), 2)).contains(STAYS).doesNotContain(GOES);
            assertThat(files()).containsAll(theirs);
        }
        try (ServerProcess server = setup(Installation.paddock())
                .config("autopurge.purgeInterval", "1")
                .start()) {
            eventually(LIMIT, () -> assertThat(files()).doesNotContain(theirs.first()));
            server.stop();
        }
    }

    @Test
    @Tag("extended")
    void autopurgeIsOnUntilZooKeeperHasUsedTheDataDirectory() throws IOException {
        assertThat(run(Installation.paddock(), 6)).contains(GOES).doesNotContain(STAYS);
        assertThat(files()).as("the history of the last day").contains("snapshot.0", "log.1");
        run(Installation.apache(), 2);
        SortedSet<String> both = files();
        assertThat(run(Installation.paddock(), 5)).contains(STAYS);
        assertThat(files()).containsAll(both);
    }

    @Test
    void manualCopiesOfDataFilesAreNeitherPurgedNorRead() throws IOException {
        run(Installation.paddock(), 6);
        Path data = data();
        Path anyLog = data.resolve(files().stream()
                .filter(name -> name.startsWith("log."))
                .findFirst()
                .orElseThrow());
        List<String> copies = new ArrayList<>(
                List.of("log.1 (copy)", "log.1.bak", "log.20261221", "snapshot.before-upgrade", "snapshot.ffff.bak"));
        for (String copy : copies) {
            Files.copy(anyLog, data.resolve(copy));
        }
        String oldest = files().stream()
                .filter(name -> name.matches("snapshot\\.[0-9a-f]+"))
                .findFirst()
                .orElseThrow();
        Files.copy(data.resolve(oldest), data.resolve("snapshot.20261221"));
        copies.add("snapshot.20261221");
        try (ServerProcess server = setup(Installation.paddock())
                .config("autopurge.purgeInterval", "1")
                .start()) {
            eventually(LIMIT, () -> assertThat(files()).doesNotContain("snapshot.0", "log.1"));
            assertThat(files()).containsAll(copies);
            assertThat(server.log()).contains("Ignoring copies of data files");
            try (RawClient client = RawClient.session(server.port())) {
                assertThat(client.call(Op.GET_DATA, Requests.read("/n-0000000005", false))
                                .err())
                        .as("reading a znode that is newer than the dated snapshot copy")
                        .isZero();
            }
        }
    }

    /** Starts the server so many times, each time with a write. What it has printed in this directory. */
    private String run(Installation installation, int starts) throws IOException {
        Path log = directory.resolve("server.out");
        Files.deleteIfExists(log);
        for (int i = 0; i < starts; i++) {
            try (ServerProcess server = setup(installation).start();
                    RawClient client = RawClient.session(server.port())) {
                client.ok(Op.CREATE, Requests.create("/n-", null, 2));
                server.stop();
            }
        }
        return Files.readString(log);
    }

    private ServerSetup setup(Installation installation) {
        return ServerSetup.of(installation, directory);
    }

    private Path data() {
        return setup(Installation.paddock()).dataDir().resolve("version-2");
    }

    private SortedSet<String> files() throws IOException {
        return new TreeSet<>(FileTree.names(data()));
    }
}
