package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.Contents;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TreeDump.Znode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The backups of one server, which stay in that server's directory. */
record Backups(Path serverDirectory) {

    void take() throws IOException, InterruptedException {
        Programs.backup(serverDirectory, "take", folder(), "--keep", "2");
    }

    /** Restores the newest state into an empty directory, and compares what a standalone server shows there. */
    void expectRestore(Map<String, Znode> contents) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(serverDirectory.resolve("restored"));
        ServerSetup setup = ServerSetup.of(Installation.paddock(), directory).shortLived();
        Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + setup.dataDir() + "\n");
        Programs.backup(directory, "restore", folder());
        try (ServerProcess server = setup.start()) {
            assertThat(Contents.differenceAfterRestore(contents, Contents.of(server)))
                    .as("how the restore of %s differs from the ensemble", folder())
                    .isEmpty();
        }
        FileTree.delete(directory);
    }

    private String folder() {
        return serverDirectory.resolve("backups").toString();
    }
}
