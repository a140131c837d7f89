package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The driver of a standalone replica, without threads: the test supplies inputs, time, lock and log. */
class ReplicaDriverTest {

    private static final int TICK_TIME_MS = ReplicaBench.TICK_MS;
    private static final long TICK_INTERVAL_MS = ReplicaDriver.tickIntervalMs(TICK_TIME_MS, false);
    private static final long TERM = 7;

    private final ArrayDeque<ReplicaInput> inputs = new ArrayDeque<>();
    private final List<String> calls = new ArrayList<>();
    private final FakeReplicaHost surroundings = new FakeReplicaHost();
    private final ReplicaDriver driver =
            new ReplicaDriver(TICK_TIME_MS, TICK_INTERVAL_MS, surroundings, surroundings, surroundings);
    private final ClientConnection connection = new ClientConnection() {};
    private final Tree tree = new Tree(4);
    private long nowMs = -50_000; // A monotonic clock may be negative.
    private long loggedZxid;
    private boolean readerInside;
    private long session;
    private int cxid;

    @BeforeEach
    void openSession() {
        driver.drive(Replica.standalone(
                tree,
                new AccessRules(AuthOptions.DEFAULT),
                PrepareOptions.DEFAULT,
                ReplicaBench.OPTIONS,
                driver::append,
                ReplicaListener.NONE,
                Beginning.at(nowMs, 1)));
        step(requests(TERM, List.of(new Submission.OpenSession(connection, 4 * TICK_TIME_MS))));
        step(logSynced());
        session = driver.replica().tail().opened().get(0).sessionId();
    }

    @Test
    void aStepLogsOneBatchAndAppliesItDuringOneLockHold() {
        assertThat(step(creates(2, 0), creates(3, 0))).containsExactly("log 5");
        assertThat(exists(1)).isFalse();

        assertThat(step(logSynced())).containsExactly("tryLock", "unlock", "wake", "applied 5");
        assertThat(exists(5)).isTrue();
        assertThat(step()).isEmpty();
    }

    @Test
    void aStepTakesNoBatchAfterItsLimitOfSubmissions() {
        int limit = ReplicaDriver.STEP_SUBMISSIONS;
        assertThat(step(creates(limit - 1, 0), creates(2, 0), creates(3, 0))).containsExactly("log " + (limit + 1));
        assertThat(step()).containsExactly("log 3");
    }

    @Test
    void aStepTakesNoBatchAfterItsLimitOfBytes() {
        int dataBytes = (int) (ReplicaDriver.STEP_BYTES / 8);
        assertThat(step(creates(7, dataBytes), creates(1, dataBytes), creates(2, 0)))
                .containsExactly("log 8");
        assertThat(step()).containsExactly("log 2");
    }

    @Test
    void aFloodOfEventsDoesNotMakeAStepEndless() {
        for (int i = 0; i <= ReplicaDriver.STEP_INPUTS_MAX; i++) {
            inputs.add(new ReplicaInput.Event(() -> calls.add("event")));
        }
        assertThat(step()).hasSize(ReplicaDriver.STEP_INPUTS_MAX);
        assertThat(step()).hasSize(1);
    }

    @Test
    void commitsAreAppliedBeforeLaterRequestsArePrepared() {
        step(creates(1, 0));
        assertThat(step(logSynced(), creates(2, 0))).endsWith("applied 1").doesNotContain("log 2");
        assertThat(step()).containsExactly("log 2");
    }

    @Test
    void requestsOfAnotherTermAreDropped() {
        assertThat(step(requests(TERM - 1, creates(1, 0).submissions()))).isEmpty();
    }

    @Test
    void flushedProposalsReachTheLogBeforeTheNextDiskOperation() {
        ReplicaInput diskOperation = new ReplicaInput.Event(() -> {
            driver.flushAppends();
            calls.add("disk");
        });
        assertThat(step(creates(1, 0), diskOperation, creates(2, 0))).containsExactly("log 1", "disk", "log 2");
    }

    @Test
    void ticksComeAtTheirIntervalAndExpireASession() {
        long tickMs = driver.nextTickMs();
        nowMs = tickMs - 1;
        step();
        assertThat(driver.nextTickMs()).isEqualTo(tickMs);

        List<String> later = new ArrayList<>();
        for (int i = 0; i < 6 * TICK_TIME_MS / TICK_INTERVAL_MS; i++) {
            nowMs = driver.nextTickMs();
            later.addAll(step());
        }
        assertThat(later).containsExactly("log 1");
        step(logSynced());
        assertThat(tree.sessions()).isEmpty();
    }

    @Test
    void theLogContinuesWhileAReaderDefersTheApply() {
        deferOneCreate();
        assertThat(step(creates(2, 0))).containsExactly("log 2", "tryLock", "deferred");
        assertThat(step(logSynced())).containsExactly("tryLock", "deferred");
        assertThat(exists(1)).isFalse();

        readerInside = false;
        nowMs += 7;
        assertThat(step()).containsExactly("tryLock", "unlock", "wake", "deferred for 7", "applied 3");
    }

    @Test
    void applyIsDeferredForATenthOfTickTimeAtMost() {
        for (int round = 0; round < 2; round++) {
            deferOneCreate();
            nowMs += TICK_TIME_MS / 10 - 1;
            assertThat(step()).endsWith("deferred");
            nowMs++;
            assertThat(step()).startsWith("lock").endsWith("deferred for 100", "applied 1");
        }
    }

    @Test
    void megabytesOfCommitsAreNotDeferred() {
        readerInside = true;
        step(creates(5, 512 << 10));
        assertThat(step(logSynced())).startsWith("lock").endsWith("applied 5");
    }

    @Test
    void anExclusiveChangeEndsTheDeferral() {
        deferOneCreate();
        assertThat(step(new ReplicaInput.Event(() -> driver.runExclusive(driver.replica()::applyCommitted))))
                .containsExactly("lock", "unlock", "wake", "deferred for 0");
        assertThat(exists(1)).isTrue();
    }

    @Test
    void aChangeThatThrowsReleasesTheLock() {
        calls.clear();
        assertThatThrownBy(() -> driver.runExclusive(() -> {
                    throw new IllegalStateException("a defect");
                }))
                .hasMessage("a defect");
        assertThat(calls).containsExactly("lock", "unlock");
    }

    @Test
    void aStopAppliesEarlierWritesDespiteReadersAndDropsLaterOnes() {
        readerInside = true;
        assertThat(step(creates(1, 0), new ReplicaInput.Stop(), creates(2, 0))).containsExactly("log 1");
        assertThat(driver.isStopped()).isFalse();

        assertThat(step(logSynced())).startsWith("lock").endsWith("applied 1");
        assertThat(driver.isStopped()).isTrue();
    }

    @Test
    void aStopDoesNotWaitForeverForACommit() {
        step(creates(1, 0), new ReplicaInput.Stop());
        nowMs += ReplicaDriver.DRAIN_MS;
        step();
        assertThat(driver.isStopped()).isFalse();
        nowMs++;
        step();
        assertThat(driver.isStopped()).isTrue();
    }

    private void deferOneCreate() {
        readerInside = true;
        step(creates(1, 0));
        assertThat(step(logSynced())).containsExactly("tryLock", "deferred");
    }

    /** Returns the calls that the step made to its surroundings. */
    private List<String> step(ReplicaInput... more) {
        calls.clear();
        inputs.addAll(List.of(more));
        driver.step(inputs::poll, nowMs, nowMs, 1);
        return List.copyOf(calls);
    }

    private ReplicaInput logSynced() {
        return new ReplicaInput.LogSynced(loggedZxid);
    }

    private ReplicaInput.Requests creates(int count, int dataBytes) {
        List<Submission> batch = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Create create = new Create(
                    OpCode.CREATE, Path.of("/n" + ++cxid), new byte[dataBytes], Acl.OPEN, CreateMode.PERSISTENT);
            WriteRequest request = new WriteRequest(
                    new ReplicaBench.Asker("client"), session, cxid, OpCode.CREATE, create, ReplicaBench.ANYBODY);
            batch.add(new Submission.Write(request, connection));
        }
        return requests(TERM, batch);
    }

    private static ReplicaInput.Requests requests(long term, List<Submission> batch) {
        return new ReplicaInput.Requests(batch, term, 0);
    }

    private boolean exists(int number) {
        return tree.find(Path.of("/n" + number)) != Tree.NONE;
    }

    private final class FakeReplicaHost implements TreeLock, ReplicaDriver.Host, StepListener {
        @Override
        public void lockExclusive() {
            calls.add("lock");
        }

        @Override
        public boolean tryLockExclusive() {
            calls.add("tryLock");
            return !readerInside;
        }

        @Override
        public void unlockExclusive() {
            calls.add("unlock");
        }

        @Override
        public void log(List<Proposal> proposals) {
            calls.add("log " + proposals.size());
            loggedZxid = proposals.get(proposals.size() - 1).zxid();
        }

        @Override
        public void wakeClientLoops() {
            calls.add("wake");
        }

        @Override
        public boolean accepts(long term) {
            return term == TERM;
        }

        @Override
        public void onApplyDeferred() {
            calls.add("deferred");
        }

        @Override
        public void onDeferralEnded(long deferredMs) {
            calls.add("deferred for " + deferredMs);
        }

        @Override
        public void onApplied(Applied applied) {
            calls.add("applied " + applied.answers().size());
        }
    }
}
