package io.paddock.server.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rounds and batches are bounded by the bytes of their proposals, also of those that the log has yet to encode. */
class ProposalTest {

    @Test
    void theBytesOfDataCountBeforeTheyAreEncoded() {
        Proposal proposal = creation(new byte[100_000], Acl.OPEN);
        assertThat(proposal.isEncoded()).isFalse();
        assertThat(proposal.bytes()).isCloseTo(proposal.payload().length, within(200));
    }

    @Test
    void theBytesOfALongAclCount() {
        Proposal proposal = creation(null, Collections.nCopies(10_000, Acl.READ_ONLY.get(0)));
        assertThat(proposal.bytes()).isEqualTo(proposal.payload().length).isGreaterThan(100_000);
    }

    private static Proposal creation(byte[] data, List<Acl> acl) {
        Txn txn = new Txn.Create(OpCode.CREATE, Path.of("/a"), data, acl, false, 1, 0);
        return Proposal.forLogOnly(new LoggedTxn(new TxnHeader(1, 2, 3, 4, txn.type()), txn, null), null);
    }
}
