package io.paddock.server.storage.markers;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.TextFiles;
import io.paddock.server.storage.log.Records;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StandaloneFileTest {

    private static final long NO_FILE = -1;

    private final SimDisk disk = Records.disk();
    private final StandaloneFile file = new StandaloneFile(disk, Records.LOGS);

    @Test
    void aNewStandaloneServerNeedsNoFileUntilItStartsInAnEnsemble() throws IOException {
        file.onStandaloneStart(tree(0, 3), NO_FILE, NO_FILE);
        assertThat(disk.list(Records.LOGS)).isEmpty();

        assertThat(file.onMemberStart(tree(0, 5), NO_FILE, NO_FILE)).isTrue();
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(file.onMemberStart(tree(0, 5), 1, 1)).isTrue();
    }

    @Test
    void sessionsAloneAreNoWrites() throws IOException {
        Tree tree = new Tree(1);
        tree.lastZxid(2);
        assertThat(file.onMemberStart(tree, NO_FILE, NO_FILE)).isFalse();
    }

    @Test
    void aCopyOfAMembersDataWithoutEpochFilesHasNoStandaloneWrites() throws IOException {
        assertThat(file.onMemberStart(tree(3, 5), NO_FILE, NO_FILE)).isFalse();
    }

    @Test
    void aStandaloneServerRecordsItsWritesSinceARestore() throws IOException {
        file.onStandaloneStart(tree(256, 5), NO_FILE, NO_FILE);
        assertThat(file.onMemberStart(tree(256, 5), NO_FILE, NO_FILE)).isTrue();
    }

    @Test
    void aFormerMemberCountsOnlyWhatItWroteStandalone() throws IOException {
        file.onStandaloneStart(tree(3, 5), 3, 3);
        assertThat(file.hasWrites(tree(3, 5), 3, 3)).isFalse();

        file.onStandaloneStart(tree(3, 6), 3, 3);
        assertThat(file.onMemberStart(tree(3, 6), 3, 3)).isTrue();
    }

    @Test
    void theFileEndsAfterZooKeeperHasSynchronizedTheServer() throws IOException {
        file.onMemberStart(tree(0, 5), NO_FILE, NO_FILE);

        assertThat(file.onMemberStart(tree(1, 1), 1, 1)).isFalse();
        assertThat(disk.list(Records.LOGS)).isEmpty();
    }

    @Test
    void aCorruptFileKeepsTheWrites() throws IOException {
        TextFiles.replace(disk, Records.LOGS.resolve(StandaloneFile.NAME), "after=");
        assertThat(file.onMemberStart(tree(3, 5), 3, 3)).isTrue();
    }

    private static Tree tree(long epoch, long counter) {
        Tree tree = new Tree(1);
        tree.create(Path.of("/kept"), null, Acl.OPEN, 0, -1, 1, 1);
        tree.lastZxid(Zxid.of(epoch, counter));
        return tree;
    }
}
