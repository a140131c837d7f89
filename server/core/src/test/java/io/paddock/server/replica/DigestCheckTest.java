package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigestCheckTest {
    private static final long DIGEST = 7;

    /** The digests of the transactions 1, 2 and so on fit (=) or differ (x). */
    @ParameterizedTest(name = "mixed up to {0}, {1}: told of {2}")
    @CsvSource(delimiter = '|', textBlock = """
            0                   | xx=x  | [1, 4]
            2                   | xx==  | []
            2                   | xxxx  | [3]
            3                   | x=xx= | [4]
            9223372036854775807 | xxxx  | []
            9223372036854775807 | xx=x  | [4]
            """)
    void aTreeThatIsAheadOfItsLogIsComparedWhenItHasCaughtUp(long mixedUpToZxid, String digests, String told) {
        List<Long> diverged = new ArrayList<>();
        DigestCheck check = new DigestCheck((zxid, expected, digest, ofOurs) -> diverged.add(zxid));
        Tree tree = new Tree(1);
        tree.mixedUpToZxid(mixedUpToZxid);
        check.onRestored(tree);

        for (int zxid = 1; zxid <= digests.length(); zxid++) {
            TxnHeader header = new TxnHeader(1, 0, zxid, 1, OpCode.CREATE_SESSION);
            LoggedTxn txn = new LoggedTxn(header, new Txn.CreateSession(1), new TxnDigest(TxnDigest.VERSION, DIGEST));
            check.onApplied(txn, digests.charAt(zxid - 1) == '=' ? DIGEST : DIGEST + 1);
        }

        assertThat(diverged).hasToString(told);
    }

    /** A transaction matches (=), differs (x) or has no digest (-). S is a snapshot from the leader, and E begins an epoch. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            S--      | 0 | 0 | 0 | NONE
            Sxx==-   | 2 | 0 | 2 | MATCHED
            Sxxx     | 0 | 0 | 3 | DIFFERED
            S=xx     | 1 | 2 | 0 | DIFFERED
            S=xx=    | 2 | 2 | 0 | MATCHED
            xx       | 0 | 2 | 0 | DIFFERED
            S==S     | 2 | 0 | 0 | NONE
            S==E--   | 2 | 0 | 0 | NONE
            S==E-=-  | 3 | 0 | 0 | MATCHED
            S=xE-    | 1 | 1 | 0 | DIFFERED
            S=xSx=   | 2 | 1 | 1 | MATCHED
            """)
    void everyComparisonIsCountedAlsoBeforeTheFirstMatch(
            String events, long matched, long differed, long differedEarly, DigestCounts.Result latest) {
        DigestCheck check = new DigestCheck((zxid, expected, digest, ofOurs) -> {});

        long epoch = 1;
        for (int counter = 1; counter <= events.length(); counter++) {
            char event = events.charAt(counter - 1);
            if (event == 'E') {
                epoch++;
                continue;
            } else if (event == 'S') {
                check.onRestored(new Tree(1));
                check.onReceived();
                continue;
            }
            TxnHeader header = new TxnHeader(1, 0, Zxid.of(epoch, counter), 1, OpCode.CREATE_SESSION);
            TxnDigest digest = event == '-' ? null : new TxnDigest(TxnDigest.VERSION, DIGEST);
            check.onApplied(new LoggedTxn(header, new Txn.CreateSession(1), digest), event == '=' ? DIGEST : 0);
        }

        assertThat(check.counts()).isEqualTo(new DigestCounts(matched, differed, differedEarly, latest));
    }
}
