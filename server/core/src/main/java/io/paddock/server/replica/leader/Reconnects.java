package io.paddock.server.replica.leader;

import io.paddock.server.replica.context.StepTime;
import io.paddock.server.zab.Leading;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The reconnects that wait for their fencing tokens (G5).
 *
 * <p>A reconnect is answered when its marker is committed. On a slow disk, its client would give up before that. So a server that waits for the marker
 * by itself gets an <em>early</em> answer, as soon as a quorum has confirmed this leader.
 *
 * <p>A client can still give up and try another server. A new marker for each attempt would take as long again. So further attempts get no early
 * answer, and share a marker: the newer connection takes it over, and the older one gets a token that this marker fences. That is safe only while no
 * connection has that marker as its token.
 *
 * <p>If a marker takes longer than the client's read timeout, the client has left before the commit. Another early answer would end in the same way, so
 * the session's next attempt gets none. The same holds after a write that had to queue behind the marker, because it can take two fsyncs.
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
    /** By link, oldest first, because a learner matches the answers to its questions by their order. */
    private final Map<Long, ArrayDeque<Reconnect>> waiting = new LinkedHashMap<>();
    /** By session, in the order of the markers: the newest reconnect, while its marker is uncommitted and is the session's last proposal. */
    private final Map<Long, Reconnect> uncommitted = new LinkedHashMap<>();
    /** By session, oldest first: until when a slow marker rules out an early answer. A client that has left must return within its session timeout. */
    private final Map<Long, Long> slowUntilMs = new LinkedHashMap<>();

    Reconnects(Leading leading, Sequencer sequencer, StepTime time) {
        this.leading = leading;
        this.sequencer = sequencer;
        this.time = time;
    }

    /** Fences the older connections of an open session. The answer gets the new connection's token. */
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

    /** Returns whether the session has just had a slow marker. Forgets that marker, and the outdated ones of other sessions. */
    private boolean takeSlowMarker(long sessionId, long nowMs) {
        Long untilMs = slowUntilMs.remove(sessionId);
        Iterator<Long> others = slowUntilMs.values().iterator();
        while (others.hasNext() && others.next() <= nowMs) {
            others.remove();
        }
        return untilMs != null && nowMs < untilMs;
    }

    /** Runs an answer that needs no marker, in its order. */
    void answerInOrder(long link, Runnable answer) {
        enqueue(link, new Reconnect(0, 0, token -> answer.run()));
        answerDue();
    }

    private void enqueue(long link, Reconnect reconnect) {
        waiting.computeIfAbsent(link, key -> new ArrayDeque<>()).add(reconnect);
    }

    /** A write of the session is about to be proposed. A later connection must wait for its commit, so it needs a marker of its own. */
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

    /** A server notices only the markers that it applies after a connection has asked. So a committed marker cannot be taken over. */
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

    /** A quorum must have followed this leader after the client asked (G4). The commit of the connection's own marker shows that too. */
    private boolean isDue(Reconnect reconnect) {
        boolean confirmed = leading.confirmation().beforeMs() > reconnect.askedMs;
        return reconnect.markerZxid <= leading.committed()
                ? confirmed || !reconnect.tookOver
                : confirmed && reconnect.early;
    }
}
