package io.paddock.server.txn;

import static io.paddock.server.txn.Requests.EPHEMERAL;
import static io.paddock.server.txn.Requests.bytes;
import static io.paddock.server.txn.Requests.closeSession;
import static io.paddock.server.txn.Requests.createWithData;
import static io.paddock.server.txn.Requests.delete;
import static io.paddock.server.txn.Requests.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.server.auth.AccessRules;
import io.paddock.server.auth.AuthOptions;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader remembers the number of a znode from preparing a setData to applying it, and numbers are given out again. */
class ApplyProposedTest {
    @Test
    void theZnodeOfASetDataIsRemembered() {
        TxnBench bench = new TxnBench();
        bench.done(Requests.create("/a"));
        LoggedTxn set = bench.propose(setData("/a", "new"));

        assertThat(bench.overlay.advanceTo(set.zxid()).node).isEqualTo(bench.tree.find(Path.of("/a")));
    }

    @Test
    void aPathThatIsMadeAnewMeanwhileGetsItsDataAndTheHeirOfItsNumberNone() {
        TxnBench bench = new TxnBench();
        bench.done(Requests.create("/a"));
        applyAsLeader(
                bench,
                List.of(
                        bench.propose(setData("/a", "first")),
                        bench.propose(delete("/a")),
                        bench.propose(createWithData("/heir", "own")),
                        bench.propose(Requests.create("/a")),
                        bench.propose(setData("/a", "second"))));

        assertThat(bench.data("/a")).isEqualTo(bytes("second"));
        assertThat(bench.data("/heir")).isEqualTo(bytes("own"));
        assertThat(bench.tree.digest()).isEqualTo(bench.overlay.digest());
    }

    /** Old data can have such a child. No transaction names it when it goes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aChildOfAnEphemeralIsGoneWithItsSession(int heirs) {
        TxnBench earlier = new TxnBench();
        earlier.done(Requests.create("/e", EPHEMERAL));
        Tree tree = earlier.tree;
        tree.create(Path.of("/e/child"), null, Acl.OPEN, 0, -1, tree.lastZxid(), 1);
        TxnBench bench = new TxnBench(tree, PrepareOptions.DEFAULT, new AccessRules(AuthOptions.DEFAULT));
        bench.propose(closeSession());
        bench.in(TxnBench.OTHER_SESSION);
        for (int i = 0; i < heirs; i++) {
            bench.propose(createWithData("/heir" + i, "own"));
        }
        bench.propose(setData("/e/child", "late"));

        assertThat(TxnBench.error(applyAsLeader(bench, bench.log))).isEqualTo(ErrorCode.NO_NODE);
        for (int i = 0; i < heirs; i++) {
            assertThat(bench.data("/heir" + i)).isEqualTo(bytes("own"));
        }
    }

    @Test
    void fetchingAheadChangesNothingThoughZnodesComeAndGoMeanwhile() {
        TxnBench bench = new TxnBench();
        bench.done(Requests.create("/a"));
        List<LoggedTxn> txns = new ArrayList<>();
        for (int i = 0; i < Lookahead.PATHS_MAX; i++) {
            txns.add(bench.propose(setData("/a", "value " + i)));
            txns.add(bench.propose(delete("/a")));
            txns.add(bench.propose(createWithData("/a", "new " + i)));
        }
        Lookahead lookahead = new Lookahead(bench.tree);
        for (LoggedTxn txn : txns) {
            bench.overlay.expect(txn.zxid(), lookahead);
            assertThat(applyAsLeader(bench, List.of(txn)).err()).isZero();
            assertThat(bench.tree.digest()).isEqualTo(txn.digest().treeDigest());
        }
        assertThat(bench.data("/a")).isEqualTo(bytes("new " + (Lookahead.PATHS_MAX - 1)));
    }

    /** Answers the outcome of the last one. */
    private static Outcome applyAsLeader(TxnBench bench, List<LoggedTxn> txns) {
        Apply apply = new Apply(bench.tree, bench.changes::add);
        Outcome last = null;
        for (LoggedTxn txn : txns) {
            last = apply.applyProposed(txn, bench.overlay);
        }
        return last;
    }
}
