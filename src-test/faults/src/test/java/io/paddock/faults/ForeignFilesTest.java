package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.paddock.faults.workload.Workload;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writable data directory with read-only files, as left by a server that ran as another user. */
@Tag("long")
class ForeignFilesTest {

    private static final int UNABLE_TO_ACCESS_DATADIR = 3;

    @TempDir
    private Path directory;

    @Test
    void aServerTakesOverReadOnlyFilesAndKeepsAllAcknowledgedWrites() throws IOException, InterruptedException {
        ServerSetup setup = Servers.quick(directory);
        try (ServerProcess server = setup.start()) {
            Workload workload = new Workload(server.port(), 2, Seeds.fresh());
            workload.resume();
            workload.begin();
            workload.awaitAcknowledged(100);
            workload.expectEnd();
            server.kill();
            workload.join();
            setup.wrappedIn(makeForeign(setup.dataDir()));

            server.start();

            workload.resume();
            assertThat(files(setup.dataDir()))
                    .map(file -> file.getFileName().toString())
                    .doesNotContain("paddock.copy", "paddock.lock.new");
            expectKeptOut(setup.dataDir());
        }
    }

    @Test
    void aServerDoesNotTakeOverTheFilesOfARunningServer() throws IOException {
        ServerSetup setup = Servers.quick(directory);
        try (ServerProcess first = setup.start()) {
            assertThat(expectKeptOut(setup.dataDir(), makeForeign(setup.dataDir())))
                    .contains("process " + first.pid());
        }
    }

    /** Answers with what a second server says. */
    private String expectKeptOut(Path data, String... wrapper) throws IOException {
        try (ServerProcess second = Servers.quick(directory.resolve("second"))
                .config("dataDir", data.toString())
                .wrappedIn(wrapper)
                .prepared()) {
            assertThat(second.startAndAwaitExit()).isEqualTo(UNABLE_TO_ACCESS_DATADIR);
            assertThat(second.log()).contains("is in use by another server");
            return second.log();
        }
    }

    /** Answers with a command under which the files cannot be written. */
    private static String[] makeForeign(Path data) throws IOException {
        List<Path> files = files(data);
        for (Path file : files) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));
        }
        if (!Files.isWritable(files.get(0))) {
            return new String[0];
        }
        assumeThat(Privileges.canBeGivenUp())
                .as("root needs setpriv to give up its privileges")
                .isTrue();
        return Privileges.WITHOUT;
    }

    private static List<Path> files(Path data) throws IOException {
        return FileTree.list(data.resolve("version-2"));
    }
}
