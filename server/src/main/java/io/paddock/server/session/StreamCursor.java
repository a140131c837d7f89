package io.paddock.server.session;

import io.paddock.server.replica.Answer;
import io.paddock.server.replica.Applied;
import io.paddock.server.replica.SessionOpened;
import io.paddock.server.txn.Change;
import java.util.List;

/**
 * How far a shard has told its clients of the {@code Applied} stream.
 *
 * <p>The events of a link are its changes times their watchers, and can be more than the heap holds. So the cursor stops, also within a
 * link, when {@link Events} has enough to send. The shard is behind then: the tree shows what watchers have not been told, and nothing
 * may be read from it. Writes and connect requests are submitted meanwhile, and a ping with nothing before it is answered.
 *
 * <p>Owned by the event loop of its shard.
 */
final class StreamCursor {

    /** Told in the order of the stream. */
    interface Listener {
        void onOpened(SessionOpened session);

        /** Whether reads here are still to be answered as of before the transaction of that answer. */
        boolean hasReadsBefore(Answer answer);

        /** Everything before that transaction is told, and nothing of it. */
        void onReadsBefore(Answer answer);

        void onAnswer(Answer answer);

        void onSessionClosed(long sessionId);

        /** All of that link has been told. */
        void onPassed(Applied link);
    }

    /** What the links ahead may keep in memory while their events are sent: some 200,000 changes. */
    static final long AHEAD_BYTES_MAX = 32 << 20;

    /** How long reads may wait for events: a third of the usual session timeout, and time for a hundred million of them. */
    static final long BEHIND_MS_MAX = 10_000;

    /** What a change takes in memory beside its path, about. */
    private static final int CHANGE_BYTES = 128;

    private final ReadGate gate;
    private final ShardClock clock;
    private final Events events;
    private final Listener listener;

    /** The last link that was begun. */
    private Applied link;

    /** It stopped within {@link #link}, of which so many changes and answers are told. */
    private boolean behind;

    private long behindSinceMs;
    private int changesTold;
    private int answersTold;

    /** {@link #link} or a later one; those between the two weigh {@link #aheadBytes}, this one included. */
    private Applied weighed;

    private long aheadBytes;

    StreamCursor(Applied start, ReadGate gate, ShardClock clock, Events events, Listener listener) {
        this.link = start;
        this.weighed = start;
        this.gate = gate;
        this.clock = clock;
        this.events = events;
        this.listener = listener;
    }

    long lastZxid() {
        return link.lastZxid();
    }

    /** While it is behind: everything up to here is told, and nothing later is answered. */
    long toldZxid() {
        return link.changes().get(changesTold).zxid() - 1;
    }

    /** Whether it has stopped to let events be sent. */
    boolean isBehind() {
        return behind;
    }

    boolean isAtEnd() {
        return !behind && link.next() == null;
    }

    /** Begins so many links at most. A link is looked at before the term is: one of a later term is never told. */
    void advance(int linksMax) {
        boolean wasBehind = behind;
        if (wasBehind) {
            if (weighAhead() > AHEAD_BYTES_MAX || clock.nowMs() - behindSinceMs > BEHIND_MS_MAX) {
                events.cutOffBusiest();
            }
            tell();
        }
        for (int links = 0; !behind && links < linksMax && link.next() != null && gate.leadsBeyond(link); links++) {
            begin(link.next());
            tell();
        }
        if (behind && !wasBehind) {
            behindSinceMs = clock.nowMs();
        }
    }

    @SuppressWarnings("ReferenceEquality") // A link is a place in the stream.
    private void begin(Applied next) {
        if (weighed == link) {
            weighed = next;
        } else {
            aheadBytes -= weigh(next);
        }
        link = next;
        changesTold = 0;
        answersTold = 0;
        next.opened().forEach(listener::onOpened);
    }

    private void tell() {
        behind = !tryTellTransactions();
        if (!behind) {
            link.closedSessions().forEach(listener::onSessionClosed);
            listener.onPassed(link);
        }
    }

    /** In zxid order: the events of a transaction, its answer, then those of the next. So no client's view goes back. */
    private boolean tryTellTransactions() {
        List<Answer> answers = link.answers();
        while (answersTold < answers.size()) {
            Answer answer = answers.get(answersTold);
            if (listener.hasReadsBefore(answer) && !tryTellReadsBefore(answer)) {
                return false;
            }
            if (!tryFireUpTo(answer.zxid())) {
                return false;
            }
            answersTold++;
            listener.onAnswer(answer);
        }
        return tryFireUpTo(Long.MAX_VALUE);
    }

    private boolean tryTellReadsBefore(Answer answer) {
        if (!tryFireUpTo(answer.zxid() - 1)) {
            return false;
        }
        List<Change> changes = link.changes();
        while (changesTold < changes.size() && changes.get(changesTold).zxid() < answer.zxid()) {
            changesTold++; // Nobody has watched these, and the watches that come now are not for them.
        }
        listener.onReadsBefore(answer);
        return true;
    }

    /** Once nobody watches, nobody does until the next read. */
    private boolean tryFireUpTo(long zxid) {
        List<Change> changes = link.changes();
        while (events.hasWatchers()
                && changesTold < changes.size()
                && changes.get(changesTold).zxid() <= zxid) {
            if (events.areEnough()) {
                return false;
            }
            events.fire(changes.get(changesTold++));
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

    private static long weigh(Applied link) {
        long bytes = 0;
        for (Change change : link.changes()) {
            bytes += CHANGE_BYTES + change.path().length();
        }
        for (Answer answer : link.answers()) {
            bytes += ((Pending) answer.origin()).frameBytes;
        }
        return bytes;
    }
}
