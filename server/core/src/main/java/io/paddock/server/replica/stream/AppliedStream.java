package io.paddock.server.replica.stream;

import io.paddock.common.OpCode;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Change;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.txn.WriteResults;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The stream that client loops follow, at the end where it grows: collects what a step shows to others, and links it when the step
 * ends.
 *
 * <p>Owned by the replica thread. {@link #end} is for behind the gate.
 */
public final class AppliedStream {

    private static final Outcome SYNCED = new Outcome(OpCode.SYNC, 0, null, null, null);

    private final ArrayList<Change> changes = new ArrayList<>();
    private final ArrayList<SessionOpened> opened = new ArrayList<>();
    private final ArrayList<Answer> answers = new ArrayList<>();
    private final ArrayList<Long> closed = new ArrayList<>();
    private final ArrayList<Revocation> revoked = new ArrayList<>();
    /** Answered when what was committed before them is applied. */
    private final ArrayList<WriteRequest.Origin> synced = new ArrayList<>();
    /** A set, because a connection usually gets its token and its marker in the same step. */
    private final Set<Resumption> resumed = new LinkedHashSet<>();

    private final RecentChanges recent;
    private Applied tail;

    public AppliedStream(long lastZxid, WriteResults results) {
        recent = new RecentChanges(lastZxid);
        tail = Applied.start(lastZxid, recent, results);
    }

    /** From here on it is about another tree. */
    public void restart(long lastZxid) {
        recent.restart(lastZxid);
    }

    /** Takes what is done to znodes, in its order. */
    public Consumer<Change> changes() {
        return changes::add;
    }

    public int changeCount() {
        return changes.size();
    }

    /** What was done behind the first so many. */
    public List<Change> changesSince(int count) {
        return changes.subList(count, changes.size());
    }

    public void opened(SessionOpened answer) {
        opened.add(answer);
    }

    public void answered(Answer answer) {
        answers.add(answer);
    }

    public void closed(long sessionId) {
        closed.add(sessionId);
    }

    public void revoked(Revocation revocation) {
        revoked.add(revocation);
    }

    public void synced(WriteRequest.Origin origin) {
        synced.add(origin);
    }

    public void resumed(Resumption resumption) {
        resumed.add(resumption);
    }

    /** Whether somebody is to be told of what was collected. */
    public boolean hasAnswers() {
        return !opened.isEmpty()
                || !answers.isEmpty()
                || !synced.isEmpty()
                || !resumed.isEmpty()
                || !closed.isEmpty()
                || !revoked.isEmpty();
    }

    /** Links what was collected, and was done to that tree. */
    public Applied end(Tree tree, boolean offersTracking) {
        long lastZxid = tree.lastZxid();
        for (WriteRequest.Origin origin : synced) {
            answers.add(new Answer(origin, lastZxid, SYNCED));
        }
        if (!resumed.isEmpty()) {
            resumed.forEach(resumption -> opened.add(resumption.outcome(tree)));
            resumed.clear();
        }
        Applied step = new Applied(
                lastZxid,
                List.copyOf(changes),
                List.copyOf(opened),
                List.copyOf(answers),
                List.copyOf(closed),
                List.copyOf(revoked),
                recent,
                tail.results(),
                offersTracking);
        recent.add(changes);
        changes.clear();
        opened.clear();
        answers.clear();
        closed.clear();
        revoked.clear();
        synced.clear();
        tail.link(step);
        tail = step;
        return step;
    }

    public Applied tail() {
        return tail;
    }
}
