package io.paddock.server.replica.leader;

import io.paddock.server.replica.context.StepTime;
import io.paddock.server.zab.Leading;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The client reconnects that are waiting for their fencing tokens (G5).
 *
 * <p>The leader responds to a reconnect when the session marker is committed. On a slow disk, the client would time out before that. So a
 * server that waits for the marker itself gets an <em>early</em> response, as soon as a quorum has confirmed this leader.
 *
 * <p>A client can still time out and try another server. A new marker for each attempt would take just as long. So further attempts get no
 * early response, and share a marker: the newer connection takes the marker over, and the older connection gets a token that this marker
 * fences. Sharing is safe only while no connection has received that marker as its token.
 *
 * <p>If a marker takes longer than the client's read timeout, the client disconnects before the commit. Another early response would end in
 * the same way, so the session's next attempt gets none. The same applies after a write was queued after the marker, because that write can
 * take two fsyncs.
 *
 * <p>Owned by the replica thread.
 */
final class Reconnects {
    private static final class Reconnect {
        private final long markerZxid;
        private final long askedMs;
        private final LongConsumer answer;
        private long token;
        private long proposedMs;
        private int timeoutMs;
        private boolean early;
        private boolean tookOver;
        private boolean answered;

        Reconnect(long markerZxid, long askedMs, LongConsumer answer) {
            this.markerZxid = markerZxid;
            this.askedMs = askedMs;
            this.answer = answer;
            this.token = markerZxid;
            this.proposedMs = askedMs;
        }
    }

    private final Leading leading;
    private final Sequencer sequencer;
    private final StepTime time;
    /** The waiting reconnects of each link, oldest first, because a learner matches the responses to its requests by their order. */
    private final Map<Long, ArrayDeque<Reconnect>> waiting = new LinkedHashMap<>();
    /** Each session's newest reconnect, as long as its marker is uncommitted and is the session's last proposal. In marker order. */
    private final Map<Long, Reconnect> uncommitted = new LinkedHashMap<>();
    /**
     * For each session with a slow marker, the time until which it gets no early response; oldest first. Entries can expire, because a
     * disconnected client must reconnect within its session timeout.
     */
    private final Map<Long, Long> slowUntilMs = new LinkedHashMap<>();

    Reconnects(Leading leading, Sequencer sequencer, StepTime time) {
        this.leading = leading;
        this.sequencer = sequencer;
        this.time = time;
    }

    /** Fences the older connections of an open session. The callback {@code answer} receives the new connection's token. */
    void fence(long link, long sessionId, int timeoutMs, boolean mayAnswerEarly, LongConsumer answer) {
        long nowMs = time.memberMs();
        forgetCommitted();
        boolean wasSlow = takeSlowMarker(sessionId, nowMs);
        Reconnect older = uncommitted.get(sessionId);
        Reconnect newer;
        if (older == null || older.answered) {
            uncommitted.remove(sessionId);
            newer = new Reconnect(sequencer.mark(sessionId), nowMs, answer);
            newer.early = mayAnswerEarly && older == null && !wasSlow;
        } else {
            older.token = older.markerZxid - 1;
            older.early = false;
            newer = new Reconnect(older.markerZxid, nowMs, answer);
            newer.tookOver = true;
            newer.proposedMs = older.proposedMs;
        }
        newer.timeoutMs = timeoutMs;
        uncommitted.put(sessionId, newer);
        enqueue(link, newer);
    }

    /** Returns true if the session has recently had a slow marker. Removes that entry, and the expired entries of other sessions. */
    private boolean takeSlowMarker(long sessionId, long nowMs) {
        Long untilMs = slowUntilMs.remove(sessionId);
        Iterator<Long> others = slowUntilMs.values().iterator();
        while (others.hasNext() && others.next() <= nowMs) {
            others.remove();
        }
        return untilMs != null && nowMs < untilMs;
    }

    /** Sends a response that needs no marker, after the earlier responses on the same link. */
    void answerInOrder(long link, Runnable answer) {
        enqueue(link, new Reconnect(0, 0, token -> answer.run()));
        answerDue();
    }

    private void enqueue(long link, Reconnect reconnect) {
        waiting.computeIfAbsent(link, key -> new ArrayDeque<>()).add(reconnect);
    }

    /** Called before a write of the session is proposed. A later connection must wait for that write's commit, so it needs its own marker. */
    void onWrite(long sessionId) {
        Reconnect reconnect = uncommitted.isEmpty() ? null : uncommitted.remove(sessionId);
        if (reconnect != null && reconnect.early) {
            slowUntilMs.put(sessionId, time.memberMs() + 2L * reconnect.timeoutMs);
        }
    }

    void answerDue() {
        if (waiting.isEmpty() && uncommitted.isEmpty()) {
            return;
        }
        forgetCommitted();
        for (ArrayDeque<Reconnect> ofLink : waiting.values()) {
            while (!ofLink.isEmpty() && isDue(ofLink.peek())) {
                Reconnect due = ofLink.remove();
                due.answered = true;
                due.answer.accept(due.token);
            }
        }
        waiting.values().removeIf(ArrayDeque::isEmpty);
    }

    /** A server notices only the markers that it applies after the client's reconnect request. So a committed marker cannot be taken over. */
    private void forgetCommitted() {
        Iterator<Map.Entry<Long, Reconnect>> oldest = uncommitted.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Long, Reconnect> entry = oldest.next();
            Reconnect reconnect = entry.getValue();
            if (reconnect.markerZxid > leading.committedAnywhere()) {
                return;
            }
            if (time.memberMs() - reconnect.proposedMs >= 2L * reconnect.timeoutMs / 3) {
                slowUntilMs.put(entry.getKey(), time.memberMs() + reconnect.timeoutMs);
            }
            oldest.remove();
        }
    }

    /** A quorum must have followed this leader after the client's request (G4). The commit of the connection's own marker also proves that. */
    private boolean isDue(Reconnect reconnect) {
        boolean confirmed = leading.confirmation().beforeMs() > reconnect.askedMs;
        return reconnect.markerZxid <= leading.committed()
                ? confirmed || !reconnect.tookOver
                : confirmed && reconnect.early;
    }
}
