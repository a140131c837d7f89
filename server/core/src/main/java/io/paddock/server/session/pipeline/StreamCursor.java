package io.paddock.server.session.pipeline;

import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.notify.WatchDelivery;
import io.paddock.server.txn.Change;
import java.util.List;

/**
 * An event loop's position in the <em>stream</em>: the linked list of {@link Applied} batches, to which the replica thread appends when it
 * has applied transactions. The cursor delivers watch events and the results of writes in zxid order.
 *
 * <p>One batch causes an event for each change and watcher, and these events may not fit into the heap. So the cursor stops, even within a
 * batch, when there are enough events for a flush. The cursor is then <em>behind</em>: the tree shows changes that watchers have not seen,
 * so no read may be served. Writes and connect requests are still submitted, and a ping at the head of its queue still gets a response.
 *
 * <p>Owned by the event loop.
 */
public final class StreamCursor {

    /** Called in the order of the stream. */
    public interface Listener {
        void onSessionOpened(SessionOpened session);

        /**
         * Returns true if this is the result of a write that this loop submitted ahead of earlier reads of the same connection. Returns
         * false once {@link #onReadsBefore} has responded to those reads.
         */
        boolean hasReadsBefore(Answer answer);

        /** Called when all events before the write's transaction have been sent, and before any event of that transaction. */
        void onReadsBefore(Answer answer);

        void onAnswer(Answer answer);

        void onSessionClosed(long sessionId);

        /**
         * Announces that a connection is about to be closed by a {@link Revocation}. Called before the write results of the same batch are
         * delivered, because those may close the connection before {@link #onRevoked} is called.
         */
        void onRevocationAhead(Revocation revocation);

        void onRevoked(Revocation revocation);

        void onPassed(Applied batch);
    }

    /**
     * The limit on the memory of unprocessed batches while the cursor is behind. It corresponds to about 200,000 changes. Above the limit,
     * the busiest watchers are disconnected.
     */
    public static final long AHEAD_BYTES_MAX = 32 << 20;

    /** How long the cursor may be behind before the busiest watchers are disconnected. This is a third of the usual session timeout. */
    public static final long BEHIND_MS_MAX = 10_000;

    /** The approximate memory of a change, without its path. */
    private static final int CHANGE_BYTES = 128;

    private final ReadGate treeLock;
    private final ShardClock clock;
    private final WatchDelivery events;

    /** The last batch that the cursor has entered. */
    private Applied batch;

    private int changesDone;
    private int answersDone;

    private boolean behind;
    private long behindSinceMs;

    /** {@link #unprocessedBytes} covers the batches after {@link #batch}, up to and including this one. */
    private Applied lastMeasured;

    private long unprocessedBytes;

    public StreamCursor(Applied start, ReadGate treeLock, ShardClock clock, WatchDelivery events) {
        this.batch = start;
        this.lastMeasured = start;
        this.treeLock = treeLock;
        this.clock = clock;
        this.events = events;
    }

    /** Returns the zxid up to which all events have been sent. No response with a later zxid has been sent. */
    long deliveredZxid() {
        return behind ? batch.changes().get(changesDone).zxid() - 1 : batch.lastZxid();
    }

    /** The last zxid of the current batch. */
    public long batchZxid() {
        return batch.lastZxid();
    }

    /** See {@link Applied#offersTracking}. */
    public boolean batchOffersTracking() {
        return batch.offersTracking();
    }

    public boolean isBehind() {
        return behind;
    }

    public boolean isAtEnd() {
        return !behind && batch.next() == null;
    }

    /**
     * Processes at most this many further batches. The cursor fetches a batch before it checks the {@link ReadGate}, so it never enters a
     * batch that was appended after its connections stopped being served.
     */
    public void advance(int batchesMax, Listener listener) {
        boolean wasBehind = behind;
        if (wasBehind) {
            if (measureUnprocessedBytes() > AHEAD_BYTES_MAX || clock.nowMs() - behindSinceMs > BEHIND_MS_MAX) {
                events.disconnectBusiest();
            }
            deliver(listener);
        }
        for (int entered = 0;
                !behind && entered < batchesMax && batch.next() != null && treeLock.leadsBeyond(batch);
                entered++) {
            enter(batch.next());
            batch.opened().forEach(listener::onSessionOpened);
            batch.revoked().forEach(listener::onRevocationAhead);
            deliver(listener);
        }
        if (behind && !wasBehind) {
            behindSinceMs = clock.nowMs();
        }
    }

    @SuppressWarnings("ReferenceEquality") // A batch is a position in the stream.
    private void enter(Applied next) {
        if (lastMeasured == batch) {
            lastMeasured = next;
        } else {
            unprocessedBytes -= estimateBytes(next);
        }
        batch = next;
        changesDone = 0;
        answersDone = 0;
    }

    private void deliver(Listener listener) {
        behind = !tryDeliverTransactions(listener);
        if (!behind) {
            batch.closedSessions().forEach(listener::onSessionClosed);
            batch.revoked().forEach(listener::onRevoked);
            listener.onPassed(batch);
        }
    }

    /**
     * Delivers each transaction in this order: the responses to the reads that its write has overtaken, then its events, and then the
     * response to the write. So no client's view goes back in time.
     */
    private boolean tryDeliverTransactions(Listener listener) {
        List<Answer> answers = batch.answers();
        while (answersDone < answers.size()) {
            Answer answer = answers.get(answersDone);
            if (listener.hasReadsBefore(answer)) {
                if (!tryFireUpTo(answer.zxid() - 1)) {
                    return false;
                }
                skipChangesBefore(answer.zxid());
                listener.onReadsBefore(answer);
            }
            if (!tryFireUpTo(answer.zxid())) {
                return false;
            }
            answersDone++;
            listener.onAnswer(answer);
        }
        return tryFireUpTo(Long.MAX_VALUE);
    }

    /**
     * Skips the changes before this zxid. They had no watchers, and must not trigger the watches that the overtaken reads are about to set.
     */
    private void skipChangesBefore(long zxid) {
        List<Change> changes = batch.changes();
        while (changesDone < changes.size() && changes.get(changesDone).zxid() < zxid) {
            changesDone++;
        }
    }

    /** Fires the events up to this zxid. Returns false if the output must be flushed first. Does nothing while the loop has no watchers. */
    private boolean tryFireUpTo(long zxid) {
        List<Change> changes = batch.changes();
        while (events.hasWatchers()
                && changesDone < changes.size()
                && changes.get(changesDone).zxid() <= zxid) {
            if (events.needsFlush()) {
                return false;
            }
            events.fire(changes.get(changesDone++));
        }
        return true;
    }

    private long measureUnprocessedBytes() {
        while (lastMeasured.next() != null) {
            lastMeasured = lastMeasured.next();
            unprocessedBytes += estimateBytes(lastMeasured);
        }
        return unprocessedBytes;
    }

    private static long estimateBytes(Applied batch) {
        long bytes = 0;
        for (Change change : batch.changes()) {
            bytes += CHANGE_BYTES + change.path().length();
        }
        for (Answer answer : batch.answers()) {
            bytes += answer.origin() instanceof ClientWrite write ? write.frameBytes() : 0;
        }
        return bytes;
    }
}
