package io.paddock.server.txn;

import static io.paddock.server.txn.Requests.createWithData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.tree.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionRaiserTest {

    private TxnBench bench = new TxnBench();

    private static RaiseVersions raise(String path, int sequence, int version) {
        return new RaiseVersions(Path.of(path), sequence, version);
    }

    @Test
    void uncommittedWritesContinueFromTheRaisedNumbers() {
        bench.done(Requests.create("/a"));
        bench.propose(raise("/a", 7_000_000, 40));
        bench.propose(Requests.setData("/a", "next", 40));
        bench.propose(Requests.create("/a/n-", Requests.SEQUENTIAL));

        assertThat(bench.applyAll().path()).hasToString("/a/n-0007000000");
        assertThat(bench.stat("/a").version()).isEqualTo(41);
        assertThat(bench.stat("/a").numChildren()).isOne();
    }

    @Test
    void theDataStaysAndNoNumberGoesBack() {
        bench.done(createWithData("/a", "kept"));
        bench.done(raise("/a", 20, 5));
        Stat raised = bench.stat("/a");
        bench.changes.clear();

        bench.done(raise("/a", 20, 4));

        assertThat(bench.stat("/a")).isEqualTo(raised);
        assertThat(bench.data("/a")).isEqualTo(Requests.bytes("kept"));
        assertThat(bench.changes).isEmpty();
    }

    @Test
    void numbersThatHaveOverflowedStay() {
        Tree tree = new Tree(1);
        int node = tree.create(Path.of("/a"), null, Acl.OPEN, 0, -1, 0, 0);
        tree.setData(node, null, Integer.MIN_VALUE, 0, 0);
        tree.raiseParent(node, Integer.MAX_VALUE, 0);
        tree.raiseParent(node, Integer.MIN_VALUE, 0);
        bench = new TxnBench(tree, PrepareOptions.DEFAULT, new AccessRules(AuthOptions.DEFAULT));
        Stat before = bench.stat("/a");

        bench.done(raise("/a", 20, 5));

        assertThat(bench.stat("/a")).isEqualTo(before);
    }

    @Test
    void anUncommittedChangeOfTheDataIsNeverOverwritten() {
        bench.done(createWithData("/a", "old"));
        bench.propose(Requests.setData("/a", "new"));

        assertThat(TxnBench.error(bench.propose(raise("/a", 0, 5)))).isEqualTo(ErrorCode.BAD_VERSION);
    }

    @ParameterizedTest(name = "permissions {0}, sequence {1}, version {2}: {3}")
    @CsvSource({
        "15,9,0,NO_AUTH",
        "15,0,9,NO_AUTH",
        "29,0,9,NO_AUTH",
        "27,9,9,NO_AUTH",
        "23,9,9,NO_AUTH",
        "28,9,0,OK",
        "18,0,9,OK",
        "1,0,0,OK"
    })
    void theClientNeedsAdminAndThePermissionsOfTheOrdinaryWrites(
            int permissions, int sequence, int version, ErrorCode expected) {
        bench.done(Requests.create("/a", Requests.acl(permissions, "world", "anyone")));

        assertThat(TxnBench.error(bench.run(raise("/a", sequence, version)))).isEqualTo(expected);
        assertThat(bench.stat("/a").version()).isEqualTo(expected == ErrorCode.OK ? version : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "/,2000000001,0,BAD_ARGUMENTS",
        "/,0,-1,BAD_ARGUMENTS",
        "/zookeeper/quota,1,1,BAD_ARGUMENTS",
        "/missing,1,1,NO_NODE",
        "/lock,1,0,NO_CHILDREN_FOR_EPHEMERALS"
    })
    void anImpossibleRequestIsRefused(String path, int sequence, int version, ErrorCode expected) {
        bench.done(Requests.create("/lock", Requests.EPHEMERAL));

        assertThat(bench.refusal(raise(path, sequence, version))).isEqualTo(expected);
    }

    @Test
    void aFullQuotaAllowsItAndStaysFull() {
        bench = new TxnBench(TxnBench.quotasEnforced());
        bench.done(Requests.create("/a"));
        bench.done(Requests.create("/zookeeper/quota/a"));
        bench.done(createWithData("/zookeeper/quota/a/zookeeper_limits", "count=-1,bytes=-1=;countHardLimit=1"));

        assertThat(TxnBench.error(bench.propose(raise("/a", 20, 5)))).isEqualTo(ErrorCode.OK);
        assertThat(TxnBench.error(bench.propose(Requests.create("/a/b")))).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
    }

    @Test
    void aFuzzySnapshotWithAnyPartOfTheTransactionReplaysToTheSameTree() {
        LoggedTxn create = bench.propose(Requests.create("/a"));
        bench.applyAll();
        LoggedTxn raise = bench.propose(raise("/a", RaiseVersions.NUMBER_MAX, 5));
        bench.applyAll();
        List<Txn> parts = ((Txn.Multi) raise.txn()).parts();
        assertThat(parts).extracting(Txn::type).containsExactly(OpCode.SET_DATA, OpCode.CREATE, OpCode.DELETE);

        for (int shown = 0; shown <= parts.size(); shown++) {
            Tree tree = new Tree(1);
            Apply.replay(tree, create);
            Apply.replay(tree, new LoggedTxn(raise.header(), new Txn.Multi(parts.subList(0, shown)), null));
            Apply.replay(tree, create);
            Apply.replay(tree, raise);
            assertThat(tree.digest()).isEqualTo(bench.tree.digest());
        }
    }
}
