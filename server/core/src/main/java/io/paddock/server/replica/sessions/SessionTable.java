package io.paddock.server.replica.sessions;

import io.paddock.server.replica.connection.SessionOwner;
import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.ages.Grace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The life of sessions on the peer that may end them (server semantics, section 6.3). Time is cut into buckets of one
 * tick; all sessions of a bucket expire together, so that a session lives between its timeout and its timeout plus one
 * tick after it was last heard. A leader change can add a third of the timeout, and leave a deadline between two ticks.
 * Times are those of a {@link SessionClock}.
 *
 * <p>A session's <em>reporter</em> is the server that reported its last activity, identified by its connection to this leader. A short
 * session outlives its bucket while any server may have used its {@link Grace} period.
 *
 * <p>Owned by the replica thread.
 */
public final class SessionTable {

    /** The reporter of this server's own clients. */
    public static final long HERE = -1;

    private static final long NO_REPORTER = -2;

    private static final class Session {
        private final long id;
        private final int loggedTimeoutMs;
        private int timeoutMs;
        private long bucketMs;
        /** When it was last heard or added. */
        private long activeMs;

        private long reporter = NO_REPORTER;
        /** The last activity that an earlier reporter or an earlier leader may have seen confirmed. */
        private long earlierActiveMs = Long.MIN_VALUE;

        // The ring of its bucket, in the order of coming; null while it is in none.
        private Session next;
        private Session previous;

        private boolean closing;

        /** Null until somebody takes it. */
        private SessionOwner owner;
        /** The zxid of the latest marker that this leader has proposed; 0 if there is none. */
        private long marker;

        Session(long id, int timeoutMs) {
            this.id = id;
            this.loggedTimeoutMs = timeoutMs;
            this.timeoutMs = timeoutMs;
        }
    }

    private final int tickMs;
    private final Map<Long, Session> sessions = new HashMap<>();
    /** The first session of each. */
    private final TreeMap<Long, Session> buckets = new TreeMap<>();

    /** The sessions that were removed most recently, oldest first, with their last markers. */
    private final Map<Long, Long> removedMarkers = new LinkedHashMap<>();

    private final int removedMarkersMax;

    private ActivityTimes.Visitor listener = (id, activeMs) -> {};

    SessionTable(int tickMs) {
        this(tickMs, 0);
    }

    /** @param removedMarkersMax how many removed sessions are remembered. Their markers go on fencing older connections. */
    public SessionTable(int tickMs, int removedMarkersMax) {
        this.tickMs = tickMs;
        this.removedMarkersMax = removedMarkersMax;
    }

    /** Sets the receiver of all later activity. It gets the time from which the next leader should count. */
    public void reportTo(ActivityTimes.Visitor newListener) {
        listener = newListener;
    }

    public void add(long id, int timeoutMs, SessionOwner owner, long nowMs) {
        remove(id);
        Session session = new Session(id, timeoutMs);
        session.owner = owner;
        if (owner == null) {
            session.earlierActiveMs = nowMs;
        } else {
            session.reporter = reporterOf(owner);
        }
        sessions.put(id, session);
        onActive(session, nowMs);
        move(session, nowMs);
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }

    int count() {
        return sessions.size();
    }

    List<Long> ids() {
        return sessions.keySet().stream().sorted().toList();
    }

    public boolean contains(long id) {
        return sessions.containsKey(id);
    }

    /** Whether the session is in this table, or was removed from it recently. */
    public boolean remembers(long id) {
        return contains(id) || removedMarkers.containsKey(id);
    }

    public boolean isOpen(long id) {
        Session session = sessions.get(id);
        return session != null && !session.closing;
    }

    /** Whether a request for the session may come from there. A session without an owner is taken by the first. */
    public boolean takeOrIsOwnedBy(long id, SessionOwner asking) {
        Session session = sessions.get(id);
        if (session != null && session.owner == null) {
            session.owner = asking;
        }
        return session == null || session.owner.equals(asking);
    }

    public void onMarker(long id, long zxid) {
        sessions.get(id).marker = zxid;
    }

    /** Whether this leader has proposed no marker for a newer connection than the one with that token. */
    public boolean isCurrent(long id, long token) {
        Session session = sessions.get(id);
        return (session == null ? removedMarkers.getOrDefault(id, token) : session.marker) <= token;
    }

    /** A client came back: false if there is no such session. */
    public boolean resume(long id, int timeoutMs, SessionOwner owner, long nowMs) {
        if (!isOpen(id)) {
            return false;
        }
        Session session = sessions.get(id);
        session.timeoutMs = timeoutMs;
        session.owner = owner;
        setReporter(session, reporterOf(owner));
        onActive(session, Math.max(session.activeMs, nowMs));
        move(session, nowMs);
        return true;
    }

    /** The session was heard at that time. */
    public void touch(long id, long heardMs) {
        touch(id, heardMs, HERE);
    }

    public void touch(long id, long heardMs, long reporter) {
        Session session = sessions.get(id);
        if (session == null) {
            return;
        }
        setReporter(session, reporter);
        onActive(session, Math.max(session.activeMs, heardMs));
        if (!session.closing && bucketOf(heardMs + session.timeoutMs) > session.bucketMs) {
            move(session, heardMs);
        }
    }

    private static long reporterOf(SessionOwner owner) {
        return owner instanceof SessionOwner.AtLearner learner ? learner.link() : HERE;
    }

    /** The new reporter may speak of a connection that the client has left, so the client may still be at the earlier one. */
    private static void setReporter(Session session, long reporter) {
        if (session.reporter != reporter && session.reporter != NO_REPORTER) {
            session.earlierActiveMs = session.activeMs;
        }
        session.reporter = reporter;
    }

    /** The next leader knows only the logged timeout. A client that got a longer one on a reconnect pings less often, so its count starts later. */
    private void onActive(Session session, long activeMs) {
        session.activeMs = activeMs;
        long longerMs = Math.max(0, (long) session.timeoutMs - session.loggedTimeoutMs);
        listener.accept(session.id, activeMs + longerMs + pingIntervalMs(longerMs));
    }

    public void markClosing(long id) {
        Session session = sessions.get(id);
        if (session != null) {
            session.closing = true;
            leaveBucket(session);
        }
    }

    public void remove(long id) {
        Session session = sessions.remove(id);
        if (session != null) {
            leaveBucket(session);
            keepMarker(session);
        }
    }

    private void keepMarker(Session removed) {
        removedMarkers.put(removed.id, removed.marker);
        if (removedMarkers.size() > removedMarkersMax) {
            removedMarkers.remove(removedMarkers.keySet().iterator().next());
        }
    }

    /** Returns the earliest time at which a session may expire, or {@link Long#MAX_VALUE}. */
    public long firstDeadlineMs() {
        return buckets.isEmpty() ? Long.MAX_VALUE : buckets.firstKey();
    }

    /** Sessions whose bucket has come, the oldest first. They stay until they are marked closing. */
    public List<Long> expired(long nowMs, int max) {
        List<Long> ids = new ArrayList<>();
        for (Session first : buckets.headMap(nowMs, true).values()) {
            addIds(first, ids, max);
        }
        return ids;
    }

    /**
     * As {@link #expired}, but postpones the sessions whose clients may still trust them because of a grace period.
     *
     * @param reportAgeMs returns the time since the learner on a connection last reported, or {@link Long#MAX_VALUE}
     */
    public List<Long> expiredAfterGrace(long nowMs, int max, LongUnaryOperator reportAgeMs) {
        List<Long> ids = new ArrayList<>();
        List<Session> postponed = new ArrayList<>();
        for (Session first : buckets.headMap(nowMs, true).values()) {
            for (Session at = first; at != null && ids.size() < max; at = at.next == first ? null : at.next) {
                if (nowMs < trustedUntilMs(at, nowMs, reportAgeMs)) {
                    postponed.add(at);
                } else {
                    ids.add(at.id);
                }
            }
        }
        // The missing report may come with any heartbeat.
        long retryMs = nowMs + Math.max(1, tickMs / 8);
        postponed.forEach(session -> moveTo(session, Math.min(retryMs, trustedUntilMs(session, nowMs, reportAgeMs))));
        return ids;
    }

    /** A reporter that has not named the session by the end of its grace period has had no request to respond to in that period. */
    private static long trustedUntilMs(Session session, long nowMs, LongUnaryOperator reportAgeMs) {
        long lastActiveMs = session.earlierActiveMs;
        if (session.reporter != HERE && session.reporter != NO_REPORTER) {
            long sinceGraceEndMs = nowMs - session.activeMs - Grace.periodMs(session.timeoutMs);
            lastActiveMs =
                    reportAgeMs.applyAsLong(session.reporter) <= sinceGraceEndMs ? lastActiveMs : session.activeMs;
        }
        return lastActiveMs + session.timeoutMs + Grace.extraMs(session.timeoutMs);
    }

    private static List<Long> addIds(Session first, List<Long> ids, int max) {
        for (Session at = first; at != null && ids.size() < max; at = at.next == first ? null : at.next) {
            ids.add(at.id);
        }
        return ids;
    }

    /** For a new leader: sets each deadline by the session's last activity under any leader. */
    public void inherit(LongUnaryOperator lastActiveMs) {
        for (Session session : sessions.values()) {
            long activeMs = lastActiveMs.applyAsLong(session.id);
            session.earlierActiveMs = Math.min(session.earlierActiveMs, activeMs);
            awaitReturn(session, activeMs, session.activeMs);
        }
    }

    /** For a table that outlasts its leaders: clients can connect again from now on. */
    void awaitReturns(long nowMs) {
        sessions.values().forEach(session -> awaitReturn(session, session.activeMs, nowMs));
    }

    /**
     * An idle client was silent for up to a ping interval when its leader failed, and still gets a whole timeout to return. The interval does not
     * change the session's age, so several leader changes add it only once.
     *
     * <p>An older session is probably dead, or its last ping was not reported, which takes a quarter of a tick by default. It gets that quarter instead
     * of the rounding, which leaves the rest of the tick for the heartbeats that failovers lose (L11).
     */
    private void awaitReturn(Session session, long lastActiveMs, long servedSinceMs) {
        long pingDueMs = lastActiveMs + pingIntervalMs(session.timeoutMs);
        long deadlineMs = bucketOf(servedSinceMs + session.timeoutMs);
        if (pingDueMs < servedSinceMs) {
            deadlineMs = Math.min(deadlineMs, pingDueMs + session.timeoutMs + tickMs / 4);
        }
        if (!session.closing && deadlineMs != session.bucketMs) {
            moveTo(session, deadlineMs);
        }
    }

    private static long pingIntervalMs(long timeoutMs) {
        return timeoutMs / 3;
    }

    public int timeoutMs(long id) {
        Session session = sessions.get(id);
        return session == null ? 0 : session.timeoutMs;
    }

    /** Of the timeouts with which the sessions were opened: the log knows no others. {@link Integer#MAX_VALUE} without one. */
    public int shortestTimeoutMs() {
        return sessions.values().stream()
                .mapToInt(session -> session.loggedTimeoutMs)
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /** Deadlines and the sessions that they concern, for operators. */
    public TreeMap<Long, List<Long>> byDeadline() {
        TreeMap<Long, List<Long>> view = new TreeMap<>();
        buckets.forEach((bucketMs, first) -> view.put(bucketMs, addIds(first, new ArrayList<>(), Integer.MAX_VALUE)));
        return view;
    }

    /** What {@link #byDeadline} has of these sessions, by id. */
    public Map<Long, Long> deadlinesOf(List<Long> ids) {
        Map<Long, Long> deadlines = new HashMap<>();
        for (long id : ids) {
            Session session = sessions.get(id);
            if (session != null && session.next != null) {
                deadlines.put(id, session.bucketMs);
            }
        }
        return deadlines;
    }

    private void move(Session session, long heardMs) {
        moveTo(session, bucketOf(heardMs + session.timeoutMs));
    }

    private void moveTo(Session session, long deadlineMs) {
        leaveBucket(session);
        session.bucketMs = deadlineMs;
        Session first = buckets.putIfAbsent(session.bucketMs, session);
        session.next = first == null ? session : first;
        session.previous = first == null ? session : first.previous;
        session.next.previous = session;
        session.previous.next = session;
    }

    private void leaveBucket(Session session) {
        if (session.next == null) {
            return;
        }
        if (session.next == session) {
            buckets.remove(session.bucketMs);
        } else {
            buckets.replace(session.bucketMs, session, session.next);
            session.next.previous = session.previous;
            session.previous.next = session.next;
        }
        session.next = null;
        session.previous = null;
    }

    private long bucketOf(long deadlineMs) {
        return (Math.floorDiv(deadlineMs, tickMs) + 1) * tickMs;
    }
}
