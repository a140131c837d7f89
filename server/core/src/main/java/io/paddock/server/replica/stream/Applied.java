package io.paddock.server.replica.stream;

import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.txn.Change;
import io.paddock.server.txn.WriteResults;
import java.util.List;

/**
 * What one step did that others can see: a link of the stream that the replica extends, behind the gate, and that every
 * client loop follows with a cursor of its own.
 *
 * <p>Immutable but for {@link #forgetContents} and {@link #next}, which is written behind the gate: who is inside sees the stream end where the tree does.
 */
public final class Applied {

    /** A batch with more changes holds megabytes of requests and results, which should be freed soon. */
    private static final int LARGE_CHANGES = 4096;

    private final long lastZxid;
    private List<Change> changes;
    private final List<SessionOpened> opened;
    private List<Answer> answers;
    private final int answerCount;
    private final List<Long> closedSessions;
    private final List<Revocation> revoked;
    private final RecentChanges recent;
    private final WriteResults results;
    private final boolean offersTracking;
    private volatile Applied next;

    Applied(
            long lastZxid,
            List<Change> changes,
            List<SessionOpened> opened,
            List<Answer> answers,
            List<Long> closedSessions,
            List<Revocation> revoked,
            RecentChanges recent,
            WriteResults results,
            boolean offersTracking) {
        this.lastZxid = lastZxid;
        this.changes = changes;
        this.opened = opened;
        this.answers = answers;
        this.answerCount = answers.size();
        this.closedSessions = closedSessions;
        this.revoked = revoked;
        this.recent = recent;
        this.results = results;
        this.offersTracking = offersTracking;
    }

    /** The first link, which says nothing. */
    public static Applied start(long lastZxid) {
        return start(lastZxid, new RecentChanges(lastZxid), new WriteResults(0, lastZxid));
    }

    static Applied start(long lastZxid, RecentChanges recent, WriteResults results) {
        return new Applied(lastZxid, List.of(), List.of(), List.of(), List.of(), List.of(), recent, results, false);
    }

    /** Last zxid of the tree after this step. */
    public long lastZxid() {
        return lastZxid;
    }

    /** In zxid order, and within a multi in the order of its parts. */
    public List<Change> changes() {
        return changes;
    }

    public List<SessionOpened> opened() {
        return opened;
    }

    /** In zxid order. */
    public List<Answer> answers() {
        return answers;
    }

    /** Still valid after {@link #forgetContents}. */
    public int answerCount() {
        return answerCount;
    }

    /** Sessions that ended, by request or by expiry. */
    public List<Long> closedSessions() {
        return closedSessions;
    }

    /** Connections that must close although their sessions stay. */
    public List<Revocation> revoked() {
        return revoked;
    }

    /** What this step, and some before it, have changed: the same for the whole stream. Only behind the gate. */
    public RecentChanges recent() {
        return recent;
    }

    /** The same record for the whole stream. Requires the tree lock. */
    public WriteResults results() {
        return results;
    }

    /** Whether the connections in {@link #opened} may track their writes: their predecessors are fenced, and a successor will fence them. */
    public boolean offersTracking() {
        return offersTracking;
    }

    /** The step after this one, or null. */
    public Applied next() {
        return next;
    }

    /** Answers the step after this one, and forgets it. For the owner of the replica, when every cursor is beyond this one. */
    public Applied unlink() {
        Applied following = next;
        next = null;
        return following;
    }

    public boolean isLarge() {
        return changes.size() > LARGE_CHANGES;
    }

    /** Frees the changes and answers. Any thread may call this, once every cursor has passed this batch. */
    public void forgetContents() {
        changes = List.of();
        answers = List.of();
    }

    void link(Applied following) {
        next = following;
    }
}
