package io.paddock.server.session;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.Answer;
import io.paddock.server.txn.Outcome;

/**
 * Moves the requests of a connection through its two queues, and answers them in the order in which they came:
 *
 * <ol>
 *   <li>A read must not see a later write of its own connection. So a write is submitted when no read stands before it, or {@link
 *       Overtaking} has seen to that.
 *   <li>A read is served when no write is in flight before it.
 *   <li>Events and the answers to writes are written when the stream passes them, in zxid order and the event first; so
 *       an event is before any later read, and no answer shows a state that an event before it has left behind.
 * </ol>
 *
 * <p>Owned by the event loop of its shard, whose parts it works with.
 */
final class RequestOrder {

    private static final Outcome SYNCED = new Outcome(OpCode.SYNC, 0, null, null, null);

    private final SessionShard shard;
    private final Outbox outbox;
    private final Backlog backlog;
    private final RequestThrottle throttle;
    private final StreamCursor cursor;
    private final DueConnections due;
    private final ReadBudget budget;
    private final Reads reads;
    private final Answers answers;
    private final Overtaking overtaking;
    private final LimitListener limitListener;

    /** Null unless ACLs are checked eagerly. */
    private final EagerAclCheck eagerAcls;

    /** Of a shard that has all its parts. */
    RequestOrder(SessionShard shard, Answers answers, EagerAclCheck eagerAcls, LimitListener limitListener) {
        this.shard = shard;
        this.outbox = shard.outbox;
        this.backlog = shard.backlog;
        this.throttle = shard.throttle;
        this.cursor = shard.cursor;
        this.due = shard.due;
        this.budget = shard.budget;
        this.reads = shard.reads;
        this.overtaking = shard.overtaking;
        this.answers = answers;
        this.eagerAcls = eagerAcls;
        this.limitListener = limitListener;
    }

    /** Nothing is read behind a write that is in flight, or is about to be; but the tree tells whether a read may be overtaken. */
    boolean needsTree(Connection connection) {
        Pending next = connection.due();
        if (next == null && !connection.waiting.isEmpty()) {
            Pending first = connection.waiting.peek();
            return !first.isWrite() && Overtaking.isWanted(first);
        }
        return connection.phase == Connection.Phase.KNOCKING
                || (next != null && (eagerAcls != null || !next.isWrite()));
    }

    /** The cursor has told everything before the transaction of that write, and nothing of it. */
    void answerReadsBefore(Pending write, boolean sessionMoved) {
        overtaking.onPassed(write.readsBefore);
        for (Pending read : write.readsBefore) {
            if (read.taken || write.connection.gone) {
                continue;
            }
            if (read.found != null) {
                answerOvertaken(read);
            } else {
                if (!sessionMoved) {
                    limitListener.overtakenReadRefused();
                }
                cutOff(write.connection); // It has missed its place in the history.
            }
        }
        write.readsBefore = null;
    }

    @SuppressWarnings("ReferenceEquality") // It is that very request.
    private void answerOvertaken(Pending read) {
        Connection connection = read.connection;
        answerSyncsAsOf(connection, read.found.zxid());
        if (connection.inFlight.peek() != read) {
            cutOff(connection); // A write before it has got no reply.
        } else {
            overtaking.take(read);
            backlog.release(read);
            answers.read(read, read.found);
            answerSyncsAsOf(connection, read.found.zxid());
        }
    }

    /** The replica has answered that. Its connection is still there. */
    @SuppressWarnings("ReferenceEquality") // It is that very request.
    void onAnswer(Pending write, Answer answer) {
        Connection connection = write.connection;
        // The end of a local session has no number.
        boolean numbered = answer.outcome() != null && write.type != OpCode.SYNC && write.type != OpCode.CLOSE_SESSION;
        if (numbered && connection.inFlight.peek() != write) {
            answerSyncsAsOf(connection, answer.zxid());
        }
        write.answer = answer;
        answerInFlight(connection);
    }

    /**
     * Answers the syncs at the head that stand before a write which is being applied, also if the replica has not: the leader has numbered that write after
     * it had them, and a quorum has agreed. That is all that they wait for.
     */
    private void answerSyncsAsOf(Connection connection, long zxid) {
        for (Pending next : connection.inFlight) {
            if (next.type == OpCode.SYNC && next.isWrite()) {
                if (next.answer == null) {
                    next.taken = true;
                    throttle.left(1);
                }
                next.answer = new Answer(next, zxid, SYNCED);
            } else if (next.answer == null) {
                break;
            }
        }
        answerInFlight(connection);
    }

    /** One of its requests gets no reply, so none behind it may. */
    private void cutOff(Connection connection) {
        outbox.end(connection);
        shard.disconnected(connection);
    }

    /** Answers the reads that are due, in order, and moves writes that are due to the replica. */
    void drain(Connection connection, boolean inGate) {
        throttle.cameBack(connection.outsideThrottle);
        connection.outsideThrottle = 0;
        while (tryNext(connection, inGate)) {
            // Each says itself when its connection is to be looked at again.
        }
        if (connection.sessionEnded) {
            outbox.end(connection);
        } else {
            backlog.resumeIfUnder(connection);
        }
    }

    /** False if nothing more can be done for it now. */
    private boolean tryNext(Connection connection, boolean inGate) {
        Pending first = connection.due();
        if (first != null && eagerAcls != null && first.isWrite()) {
            refuseEagerly(first);
        }
        if (first != null && !first.isWrite()) {
            return tryRead(first);
        }
        Pending next = connection.waiting.peek();
        if (next == null || !(next.isWrite() ? overtaking.mayGo(next) : tryOvertake(next, inGate))) {
            return false;
        }
        connection.removeWaiting();
        if (next.isWrite()) {
            shard.submit(next);
        }
        return true;
    }

    private boolean tryOvertake(Pending read, boolean inGate) {
        if (!Overtaking.isWanted(read)) {
            return false;
        } else if (!inGate || budget.isPassageFull()) {
            due.add(read.connection);
            return false;
        }
        budget.served(0, overtaking.znodesOf(read) - 1L);
        if (!overtaking.tryAdd(read)) {
            return false;
        }
        throttle.left(1); // It cannot be kept waiting any more, and might stay for as long as its client takes nothing.
        return true;
    }

    /** One that has nothing before it. */
    private boolean tryRead(Pending read) {
        Connection connection = read.connection;
        if (!connection.link.isWritable()) {
            block(connection);
            return false;
        } else if (budget.isPassageFull() || (cursor.isBehind() && !tryDecidePing(read))) {
            due.add(connection);
            return false;
        } else if (!connection.link.hasRoomForLongReply() && reads.mayBeLong(read)) {
            due.waitForRoom(connection);
            block(connection);
            return false;
        }
        if (connection.inFlight.isEmpty()) {
            connection.removeWaiting();
            throttle.left(1);
        } else {
            overtaking.take(read);
        }
        backlog.release(read);
        if (!tryServe(read)) {
            outbox.end(connection);
            return false;
        }
        answerSyncsBehind(connection);
        return true;
    }

    /** Their answers may have come while that read waited for the tree. No zxid goes back. */
    private void answerSyncsBehind(Connection connection) {
        Pending first = connection.inFlight.peek();
        if (first != null && first.answer != null) {
            long zxid = cursor.isBehind() ? cursor.toldZxid() : cursor.lastZxid();
            for (Pending next : connection.inFlight) {
                if (next.answer == null) {
                    break;
                } else if (next.type == OpCode.SYNC) {
                    next.answer = new Answer(next, zxid, next.answer.outcome());
                }
            }
            answerInFlight(connection);
        }
    }

    private void block(Connection connection) {
        backlog.block(connection);
        connection.outsideThrottle = connection.waiting.size();
        throttle.left(connection.outsideThrottle); // One client that does not read keeps no other out.
    }

    /** The one read that shows nothing of the tree. A client may note its zxid as one whose events it has. */
    private boolean tryDecidePing(Pending read) {
        boolean isPing = read.type == OpCode.PING && read.verdict == null;
        if (isPing) {
            read.decide(ErrorCode.OK, cursor.toldZxid(), false);
        }
        return isPing;
    }

    /** False if its connection is to be closed instead. */
    private boolean tryServe(Pending read) {
        WireOutput out = outbox.of(read.connection);
        long before = out.size() + outbox.insertedBytes();
        boolean answered = answers.read(read);
        budget.served((int) (out.size() + outbox.insertedBytes() - before), reads.takeSteps());
        return answered;
    }

    /** Only with no write before it: the tree does not show yet what those change, the replica knows. */
    private void refuseEagerly(Pending pending) {
        ErrorCode refusal = eagerAcls.refusal(pending.body, pending.identities);
        if (refusal != null) {
            pending.decide(refusal, 0, false);
        }
    }

    /** Answers the oldest writes, up to the first that has no answer yet. */
    private void answerInFlight(Connection connection) {
        Pending pending = connection.inFlight.peek();
        while (pending != null && pending.answer != null) {
            connection.inFlight.remove();
            Overtaking.onAnswered(pending);
            backlog.release(pending);
            if (pending.answer.outcome() == null) {
                cutOff(connection);
                return;
            }
            answers.write(pending, pending.answer.outcome());
            pending = connection.inFlight.peek();
        }
    }
}
