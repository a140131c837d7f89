package io.paddock.tests.tools.command;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another program deletes a file that a server needs for its next start. */
@Tag("long")
class DeletedFileTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void theServerReportsTheFileAndSavesItsTreeBeforeItStops() throws Exception {
        try (ServerProcess server =
                ServerSetup.of(Installation.paddock(), folder).start()) {
            Path data = folder.resolve("data/version-2");
            create(server, "/before");
            // Each snapshot fails, because it cannot remove what looks like the rest of an earlier attempt.
            Path obstacle = Files.createDirectories(data.resolve("unfinished-snapshot.1/obstacle"));
            Files.delete(data.resolve("log.1"));

            server.awaitLog(LIMIT, "Another program has deleted", "log.1", "Cannot write snapshot");
            assertThat(server.log()).contains("Keep this server running").doesNotContain("No data is lost");
            assertThat(run("status", server))
                    .contains("cannot restart with its data, because log.1 was deleted")
                    .doesNotContain("HEALTHY");
            assertThat(run("doctor", server)).contains("BLOCKER [data]", "log.1 was deleted");
            create(server, "/after");

            Files.delete(obstacle);
            server.stop();
            assertThat(server.log()).contains("The data files are complete again");
            assertThat(server.log()).contains("The stop waits up to 10 minutes for a snapshot");
            server.start();
            create(server, "/before/child");
            create(server, "/after/child");
            assertThat(run("status", server)).doesNotContain("was deleted");
        }
    }

    @Test
    @Tag("extended")
    void aServerWhoseLogDirectoryVanishesSavesItsTreeAndExits() throws Exception {
        try (ServerProcess server = ServerSetup.of(Installation.paddock(), folder)
                .config("dataLogDir", folder.resolve("logs").toString())
                .start()) {
            create(server, "/before");
            Files.move(folder.resolve("logs/version-2"), folder.resolve("removed"));

            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.log()).contains("has all writes that this server has acknowledged");
            server.start();
            create(server, "/before/child");
        }
    }

    @Test
    @Tag("extended")
    void aStopSavesTheTreeOfAStandaloneServerWhoseOnlyDirectoryHasVanished() throws Exception {
        try (ServerProcess server =
                ServerSetup.of(Installation.paddock(), folder).start()) {
            create(server, "/before");
            Files.move(folder.resolve("data/version-2"), folder.resolve("removed"));

            server.restart();
            create(server, "/before/child");
        }
    }

    @Test
    void aStandaloneServerWithANewLogDirectoryExitsForGoodUntilTheLossIsAccepted() throws Exception {
        ServerSetup setup = ServerSetup.of(Installation.paddock(), folder)
                .config("dataLogDir", folder.resolve("logs").toString());
        String accepted;
        try (ServerProcess server = setup.start()) {
            create(server, "/lost");
            server.kill();
            Files.move(folder.resolve("logs/version-2"), folder.resolve("removed"));

            assertThat(server.startAndAwaitExit()).isEqualTo(3);
            assertThat(server.log()).contains("log.1 is missing");
            accepted = server.log().replaceAll("(?s).*paddock.acceptDataLoss=(\\S+).*", "$1");
            String config = folder.resolve("zoo.cfg").toString();
            assertThat(InProcess.merged(Map.of(), "doctor", config).out())
                    .contains("BLOCKER [data]", "paddock.acceptDataLoss=" + accepted);
            assertThat(InProcess.merged(Map.of(), "inspect", config).out())
                    .contains("paddock.acceptDataLoss=" + accepted);
        }
        try (ServerProcess server =
                setup.config("paddock.acceptDataLoss", accepted).start()) {
            create(server, "/lost");
            server.kill();
            Files.move(folder.resolve("logs/version-2"), folder.resolve("removed-again"));

            assertThat(server.startAndAwaitExit()).isEqualTo(3);
        }
    }

    @Test
    void aVoterReportsItsDeletedIdFileUntilThatFileIsBack() throws Exception {
        try (ServerProcess server =
                ServerSetup.of(Installation.paddock(), folder).soleVoter().start()) {
            Path moved = Files.move(folder.resolve("data/myid"), folder.resolve("moved"));
            server.awaitLog(LIMIT, "Another program has deleted", "myid");
            eventually(
                    LIMIT,
                    () -> assertThat(run("status", server))
                            .contains("because myid was deleted. Put that file back")
                            .doesNotContain("HEALTHY"));

            Files.move(moved, folder.resolve("data/myid"));
            eventually(LIMIT, () -> assertThat(run("status", server)).contains("HEALTHY"));
        }
    }

    private static void create(ServerProcess server, String path) throws Exception {
        try (Client client = Client.open(server.connectString())) {
            client.blocking().create(NewNode.persistent(path));
        }
    }

    private static String run(String command, ServerProcess server) throws InterruptedException {
        return InProcess.merged(Map.of(), command, "--server", server.connectString())
                .out();
    }
}
