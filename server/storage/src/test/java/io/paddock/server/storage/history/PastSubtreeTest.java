package io.paddock.server.storage.history;

import static io.paddock.server.storage.history.LogBuilder.delete;
import static io.paddock.server.storage.history.LogBuilder.ephemeral;
import static io.paddock.server.storage.history.LogBuilder.persistent;
import static io.paddock.server.storage.history.LogBuilder.set;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.snapshot.Compression;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.UnknownAcl;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.txn.TxnHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PastSubtreeTest {

    private static final Path ROOT = Path.of("/p/a");

    private LogBuilder files;

    @BeforeEach
    void subtreeWithSiblings() throws IOException {
        files = new LogBuilder()
                .add(persistent("/p", ""), persistent("/p/a", "1"), persistent("/p/ab", ""), persistent("/q", ""));
    }

    @Test
    void theTreeHasOnlyTheSubtreeAndItsAncestorsAsTheyWereBeforeTheZxid() throws Exception {
        files.add(ephemeral("/p/a/e")).snapshot().add(persistent("/p/a/x", "2"), new Txn.CloseSession(null));
        files.add(new Txn.Multi(List.of(delete("/p/a/x"), delete("/p/a")))).snapshot();

        Tree tree = PastSubtree.rebuild(files.stopped(), ROOT, files.zxid);

        assertThat(tree.data(tree.find(Path.of("/p/a/x")))).asString(UTF_8).isEqualTo("2");
        assertThat(tree.descendants(tree.find(Path.ROOT))).isEqualTo(3);
    }

    @Test
    void theRootLeavesOutTheZnodesThatServersMaintain() throws Exception {
        files.snapshot().add(persistent("/zookeeper/quota/p", ""), persistent("/zookeepers", ""), delete("/q"));

        Tree all = PastSubtree.rebuild(files.stopped(), Path.ROOT, files.zxid);
        Tree quotas = PastSubtree.rebuild(files.stopped(), Path.of("/zookeeper/quota"), files.zxid);

        assertThat(all.find(Path.of("/zookeeper"))).isEqualTo(Tree.NONE);
        assertThat(all.descendants(all.find(Path.ROOT))).isEqualTo(5);
        assertThat(quotas.find(Path.of("/zookeeper/quota/p"))).isNotEqualTo(Tree.NONE);
    }

    /** No stat shows the zxid of a setAcl, and ZooKeeper 3.6 to 3.8 write only the digest's zxid. */
    @Test
    void aFuzzySnapshotThatAlreadyHasTheMistakeIsNotUsed() throws Exception {
        files.add(new Txn.SetAcl(ROOT, Acl.READ_ONLY, 1)).snapshot(new SnapshotOptions(Compression.NONE, true, false));
        files.disk.rename(LogBuilder.DIRECTORY.resolve("snapshot.5"), LogBuilder.DIRECTORY.resolve("snapshot.4"));

        Tree tree = PastSubtree.rebuild(files.stopped(), ROOT, 5);

        assertThat(tree.acl(tree.find(ROOT))).isEqualTo(Acl.OPEN);
    }

    @Test
    void aCorruptSnapshotIsReplacedByAnOlderOne() throws Exception {
        files.snapshot().add(set("/p/a", "2", 1));
        files.disk.flip(LogBuilder.DIRECTORY.resolve("snapshot.4"), 100, 1);

        assertThat(dataBefore(5)).isEqualTo("1");
    }

    @Test
    void aGapRefusesTheStateUnlessAReceivedSnapshotClosesIt() throws Exception {
        files.receive(set("/p/a", "2", 1)).add(set("/p/a", "3", 2));
        assertThat(dataBefore(6)).isEqualTo("2");

        files.purge("snapshot.5");

        assertThatThrownBy(() -> dataBefore(6)).hasMessageContaining("transactions after 0x4 are missing");
    }

    @Test
    void aRefusalSaysWhy() throws Exception {
        files.roll();
        files.add(set("/p/a", "2", 1), set("/p/a", "3", 2));

        assertThatThrownBy(() -> dataBefore(2)).hasMessageStartingWith("There was no znode /p/a before zxid 0x2");
        assertThatThrownBy(() -> dataBefore(7)).hasMessageStartingWith("The logs have no committed transaction 0x7");
        assertThatThrownBy(() -> PastSubtree.rebuild(files.running(5), ROOT, 6))
                .hasMessageStartingWith("The logs have no committed transaction 0x6");
        assertThatThrownBy(() -> PastSubtree.rebuild(files.source(6, 1, bytes -> {}), ROOT, 6))
                .hasMessageContaining("Restore its children one by one");
        files.purge("log.1");
        assertThatThrownBy(() -> dataBefore(4)).hasMessageContaining("the logs begin at 0x5");
        assertThatThrownBy(() -> dataBefore(6)).hasMessageContaining("no intact snapshot is old enough");
    }

    @Test
    void logsFromTheFirstZxidNeedNoSnapshot() throws Exception {
        files.purge("snapshot.0");

        assertThat(dataBefore(4)).isEqualTo("1");
        assertThat(PastSubtree.rebuild(files.stopped(), Path.ROOT, 4).find(Path.of("/zookeeper")))
                .isEqualTo(Tree.NONE);
    }

    @Test
    void logsThatBeginWithALaterEpochAreCompleteOnlyIfTheDigestShowsAnEmptyTree() throws Exception {
        beginEpochWithDigest(new Tree(0).digest());
        assertThat(dataBefore(files.zxid)).isEqualTo("1");

        beginEpochWithDigest(42);
        assertThatThrownBy(() -> dataBefore(files.zxid)).hasMessageContaining("no intact snapshot is old enough");
    }

    private void beginEpochWithDigest(long digest) throws IOException {
        files = new LogBuilder();
        files.purge("snapshot.0");
        files.zxid = Zxid.of(3, 1);
        TxnHeader header = new TxnHeader(7, 0, files.zxid, 1, OpCode.CREATE_SESSION);
        files.write(
                files.zxid,
                List.of(new LoggedTxn(header, new Txn.CreateSession(1), new TxnDigest(TxnDigest.VERSION, digest))
                        .encode()));
        files.add(persistent("/p", ""), persistent("/p/a", "1"), delete("/p/a"));
    }

    @Test
    void numbersAreTheHighestOfAllZnodesThatHadThePath() throws Exception {
        files.add(draw(50), delete("/p/a"), persistent("/p/a", "1"), set("/p/a", "2", 3), delete("/p/a"));
        long mistake = files.zxid;
        assertThat(numbersBefore(mistake, HighestNumbers.NO_GAP)).containsExactly(50, 3);

        files.add(persistent("/p/a", ""), draw(70), set("/p/a", "other", 3), delete("/p/a"))
                .snapshot();
        files.add(persistent("/p/a", ""), draw(2));
        assertThat(numbersBefore(mistake, HighestNumbers.NO_GAP)).containsExactly(70, 4);

        files.add(draw(Integer.MIN_VALUE), set("/p/a", "2", 4));
        assertThat(numbersBefore(mistake, HighestNumbers.NO_GAP)).containsExactly(Integer.MAX_VALUE, 4);
    }

    @Test
    void aLaterGapIsReportedAndAnIntactSnapshotGivesItsNumbers() throws Exception {
        files.receive(draw(90), set("/p/a", "1", 8)).add(delete("/p/a"));
        assertThat(numbersBefore(4, 4)).containsExactly(90, 8);

        files.disk.flip(LogBuilder.DIRECTORY.resolve("snapshot.6"), 100, 1);
        assertThat(numbersBefore(4, 4)).containsExactly(0, 0);
    }

    @Test
    void aMissingAclRefusesTheSubtreeEvenIfAnAncestorLacksItsAclToo() throws Exception {
        files.add(new Txn.SetAcl(ROOT.parent(), UnknownAcl.LIST, 1), new Txn.SetAcl(ROOT, UnknownAcl.LIST, 1));
        files.snapshot().add(delete("/p/a"));

        assertThat(dataBefore(6)).isEqualTo("1");
        assertThatThrownBy(() -> dataBefore(7)).hasMessageContaining("the snapshot lacks the ACL of /p/a.");
    }

    @Test
    void aSnapshotInsideAGapMustReachTheEndOfTheGap() throws Exception {
        files.receive(set("/p/a", "2", 1)).receive(set("/p/a", "3", 2)).add(delete("/p/a"));
        assertThat(dataBefore(7)).isEqualTo("3");

        files.purge("snapshot.6");
        assertThatThrownBy(() -> dataBefore(7)).hasMessageContaining("transactions after 0x4 are missing");
    }

    @Test
    void aPurgeDuringTheRebuildRefusesTheState() throws Exception {
        files.roll();
        files.add(delete("/p/a"));

        assertThatThrownBy(() -> PastSubtree.rebuild(purgingOnRead(1), ROOT, 5))
                .hasMessageContaining("a log that it needs has just been purged");
    }

    @Test
    void aPurgeAfterTheRebuildIsAGapInTheNumbers() throws Exception {
        files.roll();
        files.add(draw(90), delete("/p/a")).snapshot().add(delete("/q"));
        Tree tree = PastSubtree.rebuild(files.stopped(), ROOT, 5);

        assertThat(new HighestNumbers(tree, ROOT, 5).raiseFrom(purgingOnRead(5)))
                .as("during the scan")
                .isEqualTo(5);
        files.purge("log.1", "snapshot.0");
        assertThat(new HighestNumbers(tree, ROOT, 5).raiseFrom(files.stopped()))
                .as("before the scan")
                .isEqualTo(5);
    }

    @Test
    void aLaterBackupNeedNotHaveTheRestorePoint() throws Exception {
        files.snapshot().add(delete("/q"));
        HighestNumbers numbers = new HighestNumbers(PastSubtree.rebuild(files.stopped(), ROOT, 4), ROOT, 4);
        numbers.raiseFrom(files.stopped());
        files.purge("log.1", "snapshot.0");

        assertThat(numbers.raiseFrom(files.stopped())).isEqualTo(HighestNumbers.NO_GAP);
    }

    @Test
    void aCorruptFirstTransactionDoesNotProveThatTheLogsAreComplete() throws Exception {
        files.roll();
        files.add(delete("/p/a")).purge("snapshot.0");
        files.disk.flip(LogBuilder.logOf(1), 30, 1);
        assertThatThrownBy(() -> dataBefore(5)).hasMessageContaining("no intact snapshot is old enough");

        files.write(1, List.of(Records.of(1, 2)));
        assertThatThrownBy(() -> dataBefore(5)).hasMessageContaining("no intact snapshot is old enough");
    }

    private HistorySource purgingOnRead(long logZxid) throws IOException {
        return files.source(files.zxid, LogBuilder.MEMORY_BYTES, bytes -> {
            try {
                files.disk.deleteIfExists(LogBuilder.logOf(logZxid));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Txn draw(int nextSequence) {
        return new Txn.Multi(List.of(
                new Txn.Create(OpCode.CREATE, ROOT.child("n"), null, Acl.OPEN, false, nextSequence, 0),
                delete("/p/a/n")));
    }

    private List<Integer> numbersBefore(long zxid, long gapAfter) throws Exception {
        Tree tree = PastSubtree.rebuild(files.stopped(), ROOT, zxid);
        assertThat(new HighestNumbers(tree, ROOT, zxid).raiseFrom(files.stopped()))
                .isEqualTo(gapAfter);
        return List.of(tree.cversion(tree.find(ROOT)), tree.version(tree.find(ROOT)));
    }

    private String dataBefore(long zxid) throws Exception {
        Tree tree = PastSubtree.rebuild(files.stopped(), ROOT, zxid);
        return new String(tree.data(tree.find(ROOT)), UTF_8);
    }
}
