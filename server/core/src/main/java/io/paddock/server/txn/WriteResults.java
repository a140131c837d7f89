package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.WriteStatus;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores the results of the latest tracked writes of all sessions, for clients that have lost the responses (decision 0035). A client marks
 * a write as tracked by giving it a {@link TrackedXid}. This class sees every transaction that is applied to the tree, so it can also prove
 * that a write was not executed.
 *
 * <p>That proof holds only if no result is missing. So the class tracks the zxid after which it has all results, and advances that zxid
 * whenever it drops a result.
 *
 * <p>Changed by the replica thread under the exclusive tree lock. Event loops read it under the shared lock.
 */
public final class WriteResults {

    /**
     * The status and result of a write.
     *
     * @param zxid the zxid of the write's transaction; 0 unless the write was executed
     * @param outcome null unless the write was executed
     * @param bytes the heap usage of the result, which exceeds the size of its response
     */
    public record Report(WriteStatus status, long zxid, Outcome outcome, long bytes) {
        public static final Report UNKNOWN = new Report(WriteStatus.UNKNOWN, 0, null, 0);
        static final Report NOT_EXECUTED = new Report(WriteStatus.NOT_EXECUTED, 0, null, 0);
    }

    /** The default limit for callers without a memory budget, such as command-line tools. */
    public static final long DEFAULT_BYTES = 1 << 20;

    /**
     * One session may use at most the memory limit divided by this number, so that a client with a deep pipeline does not evict the results
     * of other clients.
     */
    private static final int SESSION_SHARE = 8;

    // The heap usage of each kind of object, including map entries, with compressed references.
    private static final int SESSION_BYTES = 112;
    private static final int RESULT_BYTES = 120;
    private static final int OUTCOME_BYTES = 48;
    private static final int STAT_BYTES = 80;
    private static final int PATH_BYTES = 48;

    private static final class Result {
        private final Session session;
        private final int xid;
        private final long zxid;

        /** Null if the outcome is too large to keep, or may differ from the outcome that the leader decided. */
        private final Outcome outcome;

        private final long bytes;

        /** The session's next result, or null. */
        private Result next;

        // The neighbours among the results of all sessions, in zxid order; null at the ends.
        private Result older;
        private Result newer;

        private Result(Session session, int xid, long zxid, Outcome outcome, long bytes) {
            this.session = session;
            this.xid = xid;
            this.zxid = zxid;
            this.outcome = outcome;
            this.bytes = bytes;
        }
    }

    /** A session's results, as a linked queue. */
    private static final class Session {
        private final long id;
        private Result oldest;
        private Result newest;
        private int count;
        private long bytes;
        private long completeAfterZxid;

        /** Null until the first lookup for this session, so most writes need no hash table. Several readers may build it concurrently. */
        private volatile Map<Integer, Result> byXid;

        private Session(long id) {
            this.id = id;
        }

        /** Returns the newest result with that xid, or null. */
        private Result find(int xid) {
            Map<Integer, Result> index = byXid;
            if (index == null) {
                index = new HashMap<>();
                for (Result result = oldest; result != null; result = result.next) {
                    index.put(result.xid, result);
                }
                byXid = index;
            }
            return index.get(xid);
        }
    }

    private final long bytesMax;

    /** The sessions that have results. */
    private final Map<Long, Session> sessions = new HashMap<>();

    private Result oldest;
    private Result newest;
    private long bytes;
    private long completeAfterZxid;
    private long lastZxid;
    private long distrustedZxid;

    /** Creates an instance without results, for a tree at the given zxid. */
    public WriteResults(long bytesMax, long lastZxid) {
        this.bytesMax = bytesMax;
        restart(lastZxid);
    }

    /** Discards all results, because the tree was replaced by a tree at this zxid. */
    public void restart(long zxid) {
        oldest = null;
        newest = null;
        sessions.clear();
        bytes = 0;
        completeAfterZxid = zxid;
        lastZxid = zxid;
        distrustedZxid = 0;
    }

    /**
     * Records no outcomes up to this zxid. The tree may already contain those transactions, so applying them again does not give their
     * original outcomes.
     */
    public void distrustUpTo(long zxid) {
        distrustedZxid = zxid;
    }

    /** Like {@link #distrustUpTo}, for a tree whose newest change is unknown until {@link #onSynchronized}. */
    public void distrustUntilSynchronized() {
        distrustedZxid = Long.MAX_VALUE;
    }

    /** Called when this server has its leader's history up to this zxid, which covers everything in a received snapshot. */
    public void onSynchronized(long zxid) {
        if (distrustedZxid == Long.MAX_VALUE) {
            distrustedZxid = zxid;
        }
    }

    /** Discards all results unless the last transaction that this object has seen has this zxid. */
    public void continueAt(long zxid) {
        if (zxid != lastZxid) {
            restart(zxid);
        }
    }

    /** Returns the estimated heap usage of the stored results. */
    public long bytes() {
        return bytes;
    }

    /** Call for each transaction that was applied to the tree, in order. */
    public void onApplied(LoggedTxn txn, Outcome outcome) {
        TxnHeader header = txn.header();
        lastZxid = header.zxid();
        if (header.type() == OpCode.CLOSE_SESSION) {
            forget(header.sessionId());
        } else if (TrackedXid.isTracked(header.cxid()) && outcome.err() != ErrorCode.SESSION_MOVED.code()) {
            // A write from an older connection of the session fails with SessionMoved. It counts as not executed.
            boolean original = txn.zxid() > distrustedZxid && Apply.fitted(txn.txn(), outcome);
            add(header.sessionId(), header.cxid(), txn.zxid(), original ? outcome : null);
        }
    }

    private void forget(long sessionId) {
        Session session = sessions.remove(sessionId);
        if (session != null) {
            bytes -= SESSION_BYTES;
            while (session.oldest != null) {
                dropOldest(session);
            }
        }
    }

    private void add(long sessionId, int xid, long zxid, Outcome outcome) {
        Session session = sessions.get(sessionId);
        if (session == null) {
            session = new Session(sessionId);
            sessions.put(sessionId, session);
            bytes += SESSION_BYTES;
        }
        long sessionBytesMax = bytesMax / SESSION_SHARE;
        long resultBytes = RESULT_BYTES + (outcome == null ? 0 : bytesOf(outcome));
        Result result = resultBytes <= sessionBytesMax
                ? new Result(session, xid, zxid, outcome, resultBytes)
                : new Result(session, xid, zxid, null, RESULT_BYTES);
        while (session.oldest != null
                && (session.count >= TrackedXid.window(xid) || session.bytes + result.bytes > sessionBytesMax)) {
            dropOldest(session);
        }
        append(session, result);
        while (bytes > bytesMax) {
            evictOldest();
        }
    }

    private static long bytesOf(Outcome outcome) {
        long size = OUTCOME_BYTES
                + (outcome.stat() == null ? 0L : STAT_BYTES)
                + (outcome.path() == null ? 0L : PATH_BYTES + outcome.path().length())
                + (outcome.data() == null ? 0L : outcome.data().length);
        if (outcome.parts() != null) {
            size += OUTCOME_BYTES;
            for (Outcome part : outcome.parts()) {
                size += bytesOf(part);
            }
        }
        return size;
    }

    private void append(Session session, Result result) {
        if (session.oldest == null) {
            session.oldest = result;
        } else {
            session.newest.next = result;
        }
        session.newest = result;
        session.count++;
        session.bytes += result.bytes;
        bytes += result.bytes;
        if (session.byXid != null) {
            session.byXid.put(result.xid, result);
        }
        link(newest, result);
        link(result, null);
    }

    private void link(Result older, Result newer) {
        if (older == null) {
            oldest = newer;
        } else {
            older.newer = newer;
        }
        if (newer == null) {
            newest = older;
        } else {
            newer.older = older;
        }
    }

    private void dropOldest(Session session) {
        Result result = session.oldest;
        session.oldest = result.next;
        link(result.older, result.newer);
        // A dead object in the old generation would keep its neighbours alive.
        result.next = null;
        result.older = null;
        result.newer = null;
        session.count--;
        session.bytes -= result.bytes;
        session.completeAfterZxid = result.zxid;
        bytes -= result.bytes;
        if (session.byXid != null) {
            session.byXid.remove(result.xid, result);
        }
    }

    private void evictOldest() {
        Result evicted = oldest;
        Session session = evicted.session;
        dropOldest(session);
        if (session.oldest == null) {
            completeAfterZxid = evicted.zxid; // The session's own completeAfterZxid is lost with its entry.
            forget(session.id);
        }
    }

    /**
     * Returns the status of a write. The caller must ensure that the session is open, and that the client's reconnect has committed a
     * session marker. That transaction fences the session's older connections. Only then is it certain that a missing transaction will
     * never be committed.
     */
    public Report report(long sessionId, GetWriteResult write) {
        Session session = sessions.get(sessionId);
        Result result = session == null ? null : session.find(write.xid());
        if (result != null && result.zxid > write.afterZxid()) { // An older result predates a wrap-around of the xids.
            return result.outcome == null
                    ? Report.UNKNOWN
                    : new Report(WriteStatus.EXECUTED, result.zxid, result.outcome, result.bytes);
        }
        boolean complete = write.afterZxid() >= completeAfterZxid
                && (session == null || write.afterZxid() >= session.completeAfterZxid);
        return complete ? Report.NOT_EXECUTED : Report.UNKNOWN;
    }
}
