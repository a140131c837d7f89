package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.SuppliedSnapshot;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.tree.UnknownAcl;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.txn.WriteResults;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Znodes whose ACLs were set after ZooKeeper had written the snapshot's ACL table (storage, section 5.5). */
class LaterAclsTest {

    private static final long ZXID = 10;
    private static final long ID_IN_TABLE = 5;
    private static final Path CREATED = Path.of("/created");
    private static final Path SET = Path.of("/set");
    private static final List<Acl> OF_ANN = List.of(new Acl(Acl.ALL, new AuthId("digest", "ann:x")));

    private final WireOutput stream = new WireOutput().int32(0).int32(1).int64(ID_IN_TABLE);

    LaterAclsTest() {
        Acl.writeList(stream, Acl.READ_ONLY);
        add("", -1, 0, 0);
    }

    @Test
    void aZnodeWithAnUnknownAclDeniesAccessUntilItsTransactionIsReplayed() throws IOException {
        add("/created", 6, ZXID + 1, 0);
        add("/old", ID_IN_TABLE, 1, 0);
        add("/set", 6, 2, 1);
        Tree tree = read();
        assertThat(UnknownAcl.findUser(tree)).isIn(CREATED, SET);
        assertThat(new AccessRules(AuthOptions.DEFAULT)
                        .allows(
                                tree.acl(tree.find(SET)),
                                Acl.ALL,
                                List.of(UnknownAcl.LIST.get(0).id())))
                .isFalse();

        replay(tree, new Txn.Create(OpCode.CREATE, CREATED, null, OF_ANN, false, -1, 0));
        assertThat(UnknownAcl.findUser(tree)).isEqualTo(SET);
        replay(tree, new Txn.SetAcl(SET, OF_ANN, 1));

        assertThat(UnknownAcl.findUser(tree)).isNull();
        assertThat(List.of(CREATED, SET, Path.of("/old")))
                .map(path -> tree.acl(tree.find(path)))
                .containsExactly(OF_ANN, OF_ANN, Acl.READ_ONLY);
    }

    @ParameterizedTest(name = "ACL {0}, created by {1}, aversion {2}")
    @CsvSource({"6, 10, 0", "4, 11, 1", "0, 11, 1", "-2, 11, 1"})
    void aMissingAclThatNoLaterTransactionExplainsIsCorruptionInAFile(long id, long czxid, int aversion) {
        add("/created", 6, ZXID + 1, 0);
        add("/damaged", id, czxid, aversion);
        assertThatThrownBy(this::readAsFile)
                .hasMessageEndingWith("has the ACL " + id + ", which is not in the ACL table");
    }

    @Test
    void theInitialAclOfTheConfigZnodeMayBeMissingFromTheTable() throws IOException {
        add("/zookeeper", -1, 0, 0);
        add("/zookeeper/config", 6, 0, 0);
        assertThat(UnknownAcl.findUser(readAsFile())).isEqualTo(Path.of("/zookeeper/config"));
    }

    @Test
    void aLeadersSnapshotWithAMissingAclIsAcceptedButItsDraftIsDiscarded() throws IOException {
        add("/set", 4, 2, 1);
        SimDisk disk = Records.disk();
        ReceivedSnapshot received = SnapshotIntake.drafting(disk, Records.LOGS, SnapshotOptions.DEFAULTS)
                .read(new ByteArrayInputStream(ofLeader()), 1, ZXID, 1 << 20);
        assertThat(UnknownAcl.findUser(received.tree())).isEqualTo(SET);
        assertThat(received.draft().get()).isNull();
        assertThat(disk.list(Records.LOGS)).isEmpty();
    }

    @Test
    void aSuppliedSnapshotWithAMissingAclIsRefusedUnlessAnOptionAllowsIt() throws IOException {
        add("/set", 6, 2, 1);
        SimDisk disk = new SimDisk(1);
        java.nio.file.Path directory = java.nio.file.Path.of("/given");
        disk.createDirectories(directory);
        RecoveryOptions options = new RecoveryOptions(
                false,
                false,
                true,
                true,
                500,
                1 << 20,
                1 << 20,
                1,
                SnapshotOptions.DEFAULTS,
                false,
                WriteResults.DEFAULT_BYTES);
        try (TreeCapture capture = read().capture()) {
            java.nio.file.Path file = new SnapshotWriter(disk, directory, SnapshotOptions.DEFAULTS).write(capture);
            assertThatThrownBy(() -> SuppliedSnapshot.read(disk, file, options))
                    .hasMessageContaining("the ACL of /set");
            RecoveryOptions trusting = new RecoveryOptions(
                    false,
                    false,
                    true,
                    true,
                    500,
                    1 << 20,
                    1 << 20,
                    1,
                    SnapshotOptions.DEFAULTS,
                    true,
                    WriteResults.DEFAULT_BYTES);
            assertThat(UnknownAcl.findUser(SuppliedSnapshot.read(disk, file, trusting)))
                    .isEqualTo(SET);
        }
    }

    private void add(String path, long aclId, long czxid, int aversion) {
        stream.string(path).buffer(null).int64(aclId);
        new StatPersisted(czxid, czxid, 1, 1, 0, 0, aversion, 0, czxid).write(stream);
    }

    private Tree readAsFile() throws IOException {
        WireOutput file = new WireOutput();
        SnapshotFormat.header(file);
        file.raw(stream.string(SnapshotFormat.END).toByteArray());
        Adler32 seal = new Adler32();
        seal.update(file.toByteArray());
        file.int64(seal.getValue()).string(SnapshotFormat.END);
        return SnapshotReader.read(new ByteArrayInputStream(file.toByteArray()), 1, ZXID)
                .tree();
    }

    private byte[] ofLeader() {
        return stream.string(SnapshotFormat.END)
                .string(SnapshotFormat.SIGNATURE)
                .toByteArray();
    }

    private Tree read() throws IOException {
        byte[] bytes = ofLeader();
        assertThat(SnapshotReader.passFromLeader(new ByteArrayInputStream(bytes), ZXID, 1 << 20))
                .isEmpty();
        return SnapshotReader.readFromLeader(new ByteArrayInputStream(bytes), 1, ZXID, 1 << 20)
                .tree();
    }

    private static void replay(Tree tree, Txn txn) {
        Apply.replay(tree, new LoggedTxn(new TxnHeader(1, 0, tree.lastZxid() + 1, 1, txn.type()), txn, null));
    }
}
