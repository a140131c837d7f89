package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose data cannot be trusted comes back by the others. */
@Tag("long")
class QuarantineTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void aMemberWithADamagedLogGetsItsDataFromTheOthersAndKeepsTheDamagedFiles() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory)) {
            ensemble.start(LIMIT);
            long follower = ensemble.leader() == 1 ? 2 : 1;
            try (Client client = Client.open(ensemble.server(follower).connectString())) {
                for (int i = 0; i < 20; i++) {
                    client.blocking().create(NewNode.persistent("/n" + i).data("x" + i));
                }
            }
            ensemble.server(follower).stop(); // A kill could come before its log has caught up.
            Path data = files(ensemble.directoryOf(follower), "log.").get(0).getParent();
            for (Path log : files(ensemble.directoryOf(follower), "log.")) {
                byte[] bytes = Files.readAllBytes(log);
                bytes[16 + 60] ^= 1;
                Files.write(log, bytes);
            }
            ensemble.server(follower).begin();
            ensemble.awaitServing(follower, LIMIT);
            try (Client client = Client.open(ensemble.server(follower).connectString())) {
                for (int i = 0; i < 20; i++) {
                    assertThat(client.blocking().getData("/n" + i).text()).isEqualTo("x" + i);
                }
            }
            assertThat(ensemble.server(follower).log())
                    .contains("This server's data is corrupt or incomplete", "is corrupt at byte")
                    .contains("Its files are now in");
            assertThat(files(data.resolve("quarantine-1"), "log.")).isNotEmpty();
            assertThat(data.resolve("paddock.quarantine")).doesNotExist();
            assertThat(ensemble.server(follower).ask("mntr")).contains("zk_corrupt_data_at_start\t1\n");
            ensemble.server(follower).kill();
            ensemble.server(follower).begin();
            ensemble.awaitServing(follower, LIMIT);
            assertThat(ensemble.server(follower).ask("mntr")).contains("zk_corrupt_data_at_start\t0\n");
        }
    }

    private static List<Path> files(Path below, String prefix) throws Exception {
        return FileTree.walk(below).stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix) && Files.isRegularFile(file))
                .toList();
    }
}
