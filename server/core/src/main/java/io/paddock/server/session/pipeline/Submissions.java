package io.paddock.server.session.pipeline;

import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.WriteBatcher;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.DeferredReadLookup;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.txn.WriteRequest;
import java.util.ArrayList;
import java.util.List;

/** Collects an event loop's requests to the replica, and submits them in batches. Owned by that loop. */
public final class Submissions {

    private final Submission.Port replica;
    private final FlowControl flow;
    private final ShardClock clock;
    private final WakeFilter loop;
    private final DeferredReadLookup lookup;
    private final boolean batchesWrites;
    private final WriteBatcher batcher = new WriteBatcher();
    private List<Submission> batch = new ArrayList<>();

    /** True if the batch must not wait for more writes. */
    private boolean urgent;

    public Submissions(
            Submission.Port replica,
            FlowControl flow,
            ShardClock clock,
            WakeFilter loop,
            DeferredReadLookup lookup,
            boolean batchesWrites) {
        this.replica = replica;
        this.flow = flow;
        this.clock = clock;
        this.loop = loop;
        this.lookup = lookup;
        this.batchesWrites = batchesWrites;
    }

    void addWrite(Request write, List<DeferredRead> readsBefore) {
        Connection connection = write.connection();
        ClientWrite origin = new ClientWrite(loop, write, write.frameBytes(), readsBefore, lookup);
        WriteRequest request = new WriteRequest(
                origin,
                connection.sessionId(),
                write.xid(),
                write.type(),
                PolicyCheck.bodyToSubmit(write),
                write.identities());
        batch.add(new Submission.Write(request, connection.id()));
        flow.onWriteSubmitted();
    }

    /** Returns the {@link ClientWrite} that this result belongs to, or null if this loop did not submit the write. */
    ClientWrite originOf(Answer answer) {
        return answer.origin() instanceof ClientWrite write && write.comesFrom(loop) ? write : null;
    }

    public void addUrgent(Submission submission) {
        batch.add(submission);
        urgent = true;
    }

    void markUrgent() {
        urgent = !batch.isEmpty();
    }

    void onRequest(Request request) {
        batcher.onRequest(request.connection().batching(), request.receivedNanos());
    }

    void onWriteAnswered(Connection connection) {
        if (batchesWrites && connection.requests().size() == 0 && !connection.isDisconnected()) {
            batcher.onIdle(connection.batching(), clock.nanos());
        }
    }

    void onDisconnected(Connection connection) {
        batcher.stopExpecting(connection.batching());
    }

    /** Submits the batch, unless it waits for more writes. Must not be called under the tree lock. */
    public void flush() {
        if (batch.isEmpty()) {
            return;
        }
        boolean wasWaiting = batcher.isWaiting();
        if (batchesWrites && !urgent && batcher.shouldWait(batch.size(), clock.nanos())) {
            if (!wasWaiting) {
                flow.onHold(Hold.WRITE_BATCH);
            }
            return;
        }
        List<Submission> full = batch;
        batch = new ArrayList<>();
        urgent = false;
        batcher.onSubmitted();
        replica.submit(full);
    }

    /** Returns when to call {@link #flush} again, or 0 if nothing is waiting. */
    public long deadlineNanos() {
        return batch.isEmpty() ? 0 : urgent ? clock.nanos() | 1 : batcher.deadlineNanos();
    }
}
