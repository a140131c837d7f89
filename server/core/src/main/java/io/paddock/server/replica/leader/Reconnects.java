package io.paddock.server.replica.leader;

import io.paddock.server.replica.context.StepTime;
import io.paddock.server.zab.Leading;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The leader's queue of client reconnects that are waiting for a response (guarantee G5). For a reconnect, the leader proposes a
 * {@link io.paddock.server.replica.connection.SessionMarker}, which stops the session's older connections from writing. The response
 * carries the marker's zxid as the new connection's fencing token.
 *
 * <p>Normally the leader responds when the marker is committed. On a slow disk, the client would time out before that. So if the client's
 * server can wait for the marker itself, the leader sends an <em>early</em> response, as soon as a quorum has confirmed this leader. That
 * response starts the client's read timeout, so it is {@linkplain #earlyDelayMs delayed} if the marker would outlast that timeout.
 *
 * <p>A client can still time out and try another server. A new marker for each attempt would take just as long. So further attempts get no
 * early response, and share one marker. The newer connection takes over the marker, and the older connection gets a lower token, so that
 * the marker fences it. Sharing is safe only while no connection has received that marker as its token.
 *
 * <p>If a marker takes longer than the client's read timeout, the client may disconnect before the commit. The same would happen after another
 * early response, so the session's next attempt gets no early response. This rule also applies if a write was queued after the marker,
 * because that write can take two fsyncs.
 *
 * <p>Owned by the replica thread.
 */
final class Reconnects {
    private static final class Reconnect {
        private final long markerZxid;
        private final long requestedMs;
        private final LongConsumer callback;
        private long token;
        private long proposedMs;
        private long earlyAtMs;
        private int timeoutMs;
        private boolean early;
        private boolean tookOver;
        private boolean responded;

        Reconnect(long markerZxid, long requestedMs, LongConsumer callback) {
            this.markerZxid = markerZxid;
            this.requestedMs = requestedMs;
            this.callback = callback;
            this.token = markerZxid;
            this.proposedMs = requestedMs;
        }
    }

    private final Leading leading;
    private final Sequencer sequencer;
    private final StepTime time;
    private final LongSupplier logDelayMs;
    /**
     * The waiting reconnects by the ID of the learner's connection. They are kept in order, because a learner may match responses to its
     * requests by their order.
     */
    private final Map<Long, ArrayDeque<Reconnect>> waiting = new LinkedHashMap<>();
    /**
     * The newest reconnect of each session, ordered by the zxid of its marker. An entry is removed when the marker is committed, or when a
     * write of the session is proposed.
     */
    private final Map<Long, Reconnect> uncommitted = new LinkedHashMap<>();
    /**
     * For each session with a slow marker, the time until which it gets no early response; oldest first. Entries can expire, because a
     * disconnected client must reconnect within its session timeout.
     */
    private final Map<Long, Long> slowUntilMs = new LinkedHashMap<>();

    /** @param logDelayMs estimates how long a new transaction may take to reach the leader's disk */
    Reconnects(Leading leading, Sequencer sequencer, StepTime time, LongSupplier logDelayMs) {
        this.leading = leading;
        this.sequencer = sequencer;
        this.time = time;
        this.logDelayMs = logDelayMs;
    }

    /** Fences the older connections of an open session. {@code callback} receives the new connection's token. */
    void fence(long connectionId, long sessionId, int timeoutMs, boolean mayRespondEarly, LongConsumer callback) {
        long nowMs = time.memberMs();
        forgetCommitted();
        boolean wasSlow = takeSlowMarker(sessionId, nowMs);
        Reconnect older = uncommitted.get(sessionId);
        Reconnect newer;
        if (older == null || older.responded) {
            uncommitted.remove(sessionId);
            long delayMs = earlyDelayMs(timeoutMs); // Before the marker makes an idle log busy.
            newer = new Reconnect(sequencer.mark(sessionId), nowMs, callback);
            newer.early = mayRespondEarly && older == null && !wasSlow;
            newer.earlyAtMs = nowMs + delayMs;
        } else {
            older.token = older.markerZxid - 1;
            older.early = false;
            newer = new Reconnect(older.markerZxid, nowMs, callback);
            newer.tookOver = true;
            newer.proposedMs = older.proposedMs;
        }
        newer.timeoutMs = timeoutMs;
        uncommitted.put(sessionId, newer);
        enqueue(connectionId, newer);
    }

    /**
     * Returns how long to delay an early response, so that the marker is committed within 90 % of the client's read timeout. The delay stays
     * below the connect timeout of a client that lists each server once. The commit ends the delay, so a wrong estimate costs nothing on fast
     * disks.
     */
    private long earlyDelayMs(int timeoutMs) {
        long readTimeoutMs = 2L * timeoutMs / 3;
        long excessMs = logDelayMs.getAsLong() - readTimeoutMs * 9 / 10;
        int servers = leading.configuration().current().peers().size();
        return Math.max(0, Math.min(excessMs, timeoutMs / (servers + 1)));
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

    /** Sends a response that needs no marker, after the earlier responses on the same connection. */
    void answerInOrder(long connectionId, Runnable callback) {
        enqueue(connectionId, new Reconnect(0, 0, token -> callback.run()));
        answerDue();
    }

    private void enqueue(long connectionId, Reconnect reconnect) {
        waiting.computeIfAbsent(connectionId, key -> new ArrayDeque<>()).add(reconnect);
    }

    /** Called before a write of the session is proposed. A later connection must wait for that write's commit, so it needs its own marker. */
    void onWrite(long sessionId) {
        Reconnect reconnect = uncommitted.isEmpty() ? null : uncommitted.remove(sessionId);
        if (reconnect != null && reconnect.early) {
            slowUntilMs.put(sessionId, time.memberMs() + 2L * reconnect.timeoutMs);
        }
    }

    boolean isIdle() {
        return waiting.isEmpty() && uncommitted.isEmpty();
    }

    void answerDue() {
        if (isIdle()) {
            return;
        }
        forgetCommitted();
        for (ArrayDeque<Reconnect> queue : waiting.values()) {
            while (!queue.isEmpty() && isDue(queue.peek())) {
                Reconnect due = queue.remove();
                due.responded = true;
                due.callback.accept(due.token);
            }
        }
        waiting.values().removeIf(ArrayDeque::isEmpty);
    }

    /**
     * Removes the reconnects whose markers are committed. A newer connection cannot take over a committed marker, because a server notices
     * only the markers that it applies after the client's reconnect request.
     */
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

    /**
     * True if the response can be sent now. A quorum must have followed this leader after the client's request (guarantee G4). The commit
     * of a marker that was proposed for this request also proves that.
     */
    private boolean isDue(Reconnect reconnect) {
        boolean confirmed = leading.confirmation().beforeMs() > reconnect.requestedMs;
        return reconnect.markerZxid <= leading.committed()
                ? confirmed || !reconnect.tookOver
                : confirmed && reconnect.early && time.memberMs() >= reconnect.earlyAtMs;
    }
}
