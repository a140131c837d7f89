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
 * A shard's position in the stream of {@link Applied} batches. It reports events and the results of writes in zxid order.
 *
 * <p>One batch causes an event for each change and watcher, and these events may not fit into the heap. So the cursor stops, even within a
 * batch, when there are enough events for a flush. The shard is then <em>behind</em>: the tree shows changes that watchers have not seen,
 * so no read may be served. Writes and connect requests are still submitted, and a ping at the head of its queue still gets a response.
 *
 * <p>Owned by the event loop.
 */
public final class StreamCursor {

    /** Called in the order of the stream. */
    public interface Listener {
        void onSessionOpened(SessionOpened session);

        /**
         * Returns true if the {@link Answer} belongs to a write of this shard that has overtaken reads, until {@link #onReadsBefore} is
         * called for it.
         */
        boolean hasReadsBefore(Answer answer);

        /** Called when all events before the write's transaction have been sent, and before any event of that transaction. */
        void onReadsBefore(Answer answer);

        void onAnswer(Answer answer);

        void onSessionClosed(long sessionId);

        /** Called before the write results of the same batch, which may close the connection before {@link #onRevoked} is called. */
        void onRevocationAhead(Revocation revocation);

        void onRevoked(Revocation revocation);

        void onPassed(Applied batch);
    }

    /** The limit on the memory of unprocessed batches while the shard is behind: about 200,000 changes. */
    public static final long AHEAD_BYTES_MAX = 32 << 20;

    /** How long reads may wait for events: a third of the usual session timeout. */
    public static final long BEHIND_MS_MAX = 10_000;

    /** The approximate memory of a change, without its path. */
    private static final int CHANGE_BYTES = 128;

    private final ReadGate gate;
    private final ShardClock clock;
    private final WatchDelivery events;

    /** The last batch that the cursor has entered. */
    private Applied batch;

    private int changesDone;
    private int answersDone;

    private boolean behind;
    private long behindSinceMs;

    /** {@link #aheadBytes} covers the batches after {@link #batch}, up to and including this one. */
    private Applied weighed;

    private long aheadBytes;

    public StreamCursor(Applied start, ReadGate gate, ShardClock clock, WatchDelivery events) {
        this.batch = start;
        this.weighed = start;
        this.gate = gate;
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
     * batch of a later term.
     */
    public void advance(int batchesMax, Listener listener) {
        boolean wasBehind = behind;
        if (wasBehind) {
            if (weighAhead() > AHEAD_BYTES_MAX || clock.nowMs() - behindSinceMs > BEHIND_MS_MAX) {
                events.disconnectBusiest();
            }
            deliver(listener);
        }
        for (int entered = 0;
                !behind && entered < batchesMax && batch.next() != null && gate.leadsBeyond(batch);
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
        if (weighed == batch) {
            weighed = next;
        } else {
            aheadBytes -= weigh(next);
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
     * Delivers each transaction in this order: the reads that its write has overtaken, its events, and its response. So no client's view
     * goes back in time.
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

    /** These changes had no watchers, and must not fire the watches that the deferred reads are about to set. */
    private void skipChangesBefore(long zxid) {
        List<Change> changes = batch.changes();
        while (changesDone < changes.size() && changes.get(changesDone).zxid() < zxid) {
            changesDone++;
        }
    }

    /** Without watchers there is nothing to fire until a read sets a watch. */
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

    private long weighAhead() {
        while (weighed.next() != null) {
            weighed = weighed.next();
            aheadBytes += weigh(weighed);
        }
        return aheadBytes;
    }

    private static long weigh(Applied batch) {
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
