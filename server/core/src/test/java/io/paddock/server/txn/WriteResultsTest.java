package io.paddock.server.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.WriteStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WriteResultsTest {

    private static final long BYTES_MAX = 20_000;
    private static final long SESSION = 1;
    private static final Txn DELETE = new Txn.Delete(OpCode.DELETE, Path.of("/a"));
    private static final Outcome DELETED = Outcome.done(OpCode.DELETE);

    private final WriteResults results = new WriteResults(BYTES_MAX, 0);
    private long zxid;

    private void apply(long session, int xid, Txn txn, Outcome outcome) {
        results.onApplied(new LoggedTxn(new TxnHeader(session, xid, ++zxid, 0, txn.type()), txn, null), outcome);
    }

    private void applyMulti(long session, int xid, int parts) {
        Outcome outcome = new Outcome(OpCode.MULTI, 0, null, null, Collections.nCopies(parts, DELETED));
        apply(session, xid, new Txn.Multi(Collections.nCopies(parts, DELETE)), outcome);
    }

    private void close(long session) {
        apply(session, 0, new Txn.CloseSession(List.of()), Outcome.done(OpCode.CLOSE_SESSION));
    }

    private WriteStatus status(int xid) {
        return results.report(SESSION, new GetWriteResult(xid, OpCode.DELETE, 0))
                .status();
    }

    @Test
    void theXidsOfOtherClientsCostNothing() {
        for (int xid : new int[] {0, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, Integer.MIN_VALUE + 1, -1, -8}) {
            apply(SESSION, xid, DELETE, DELETED);
        }
        assertThat(results.bytes()).isZero();
    }

    @Test
    void theSequenceWrapsWithinTheTrackedXids() {
        for (int sequence : new int[] {0, (1 << 24) - 1, 1 << 24, Integer.MAX_VALUE, Integer.MIN_VALUE, -1}) {
            for (int earlier : new int[] {0, 1, 7, 8, 65_535, Integer.MAX_VALUE}) {
                int xid = TrackedXid.of(sequence, earlier);
                assertThat(TrackedXid.isTracked(xid)).isTrue();
                assertThat(TrackedXid.window(xid)).isBetween(earlier + 1L, Math.max(1, 2L * earlier));
                assertThat(xid).isNotEqualTo(TrackedXid.of(sequence + 1, earlier));
            }
        }
    }

    @Test
    void aResultAboveTheShareOfASessionIsUnknownAndEvictsNothing() {
        apply(SESSION, TrackedXid.of(0, 0), DELETE, DELETED);
        applyMulti(SESSION, TrackedXid.of(1, 1), 1_000);

        assertThat(status(TrackedXid.of(0, 0))).isEqualTo(WriteStatus.EXECUTED);
        assertThat(status(TrackedXid.of(1, 1))).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(status(TrackedXid.of(2, 2))).isEqualTo(WriteStatus.NOT_EXECUTED);
    }

    @Test
    void theOutcomeOnATreeThatWasAheadIsUnknown() {
        results.distrustUpTo(1);
        apply(SESSION, TrackedXid.of(0, 0), DELETE, DELETED);
        apply(SESSION, TrackedXid.of(1, 1), DELETE, Outcome.failed(ErrorCode.NO_NODE.code()));
        apply(SESSION, TrackedXid.of(2, 2), DELETE, DELETED);

        assertThat(status(TrackedXid.of(0, 0))).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(status(TrackedXid.of(1, 1))).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(status(TrackedXid.of(2, 2))).isEqualTo(WriteStatus.EXECUTED);
    }

    @Test
    void outcomesAfterAForeignSnapshotAreUnknownUntilSynchronizationEnds() {
        results.distrustUntilSynchronized();
        apply(SESSION, TrackedXid.of(0, 0), DELETE, DELETED);
        results.onSynchronized(2);
        results.onSynchronized(3);
        apply(SESSION, TrackedXid.of(1, 1), DELETE, DELETED);
        apply(SESSION, TrackedXid.of(2, 2), DELETE, DELETED);

        assertThat(status(TrackedXid.of(0, 0))).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(status(TrackedXid.of(1, 1))).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(status(TrackedXid.of(2, 2))).isEqualTo(WriteStatus.EXECUTED);
    }

    @Test
    void aRecordThatHasMissedTransactionsStartsAgain() {
        results.continueAt(5);
        assertThat(status(TrackedXid.of(0, 0))).isEqualTo(WriteStatus.UNKNOWN);
    }

    @Test
    void keepersWritesGetTheOutcomeOfTheirOperation() {
        Outcome subtree = new Outcome(OpCode.MULTI, 0, null, null, List.of(DELETED, DELETED));
        Outcome substitute = Outcome.failed(ErrorCode.MARSHALLING_ERROR.code());

        assertThat(KeeperOutcomes.ofType(OpCode.REMOVE_RECURSIVE, subtree)).isEqualTo(DELETED);
        assertThat(KeeperOutcomes.ofType(OpCode.REMOVE_RECURSIVE, substitute).err())
                .isEqualTo(ErrorCode.UNIMPLEMENTED.code());
        assertThat(KeeperOutcomes.ofType(OpCode.MULTI, subtree)).isEqualTo(subtree);
    }

    /** The clients also repeat xids and claim any window. */
    @Test
    void whateverClientsSendTheRecordKeepsItsLimitAndDeniesNoWrite() {
        record Executed(long session, int xid, long zxid) {}
        int sessions = 40;
        Random random = new Random(1);
        List<Executed> all = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            long session = random.nextInt(random.nextBoolean() ? 2 : sessions);
            int xid = TrackedXid.of(random.nextInt(20), random.nextInt(40));
            applyMulti(session, xid, random.nextInt(random.nextInt(20) == 0 ? 100 : 3));
            all.add(new Executed(session, xid, zxid));
            assertThat(results.bytes()).isLessThanOrEqualTo(BYTES_MAX);

            Executed asked = all.get(all.size() - 1 - random.nextInt(Math.min(all.size(), 200)));
            GetWriteResult question = new GetWriteResult(asked.xid, OpCode.MULTI, asked.zxid - 1);
            assertThat(results.report(asked.session, question).status()).isNotEqualTo(WriteStatus.NOT_EXECUTED);
        }
        for (long session = 0; session < sessions; session++) {
            close(session);
        }
        assertThat(results.bytes()).isZero();
    }
}
