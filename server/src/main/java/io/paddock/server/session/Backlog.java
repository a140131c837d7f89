package io.paddock.server.session;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The unanswered requests of a shard in numbers, and the connections that are not read because of them (server
 * semantics, section 12).
 *
 * <p>Requests of a client that does not take its replies wait for it, not for this server. They count against such clients alone: else
 * one process that stands still would leave every other client one request at a time.
 *
 * <p>Owned by its event loop.
 */
final class Backlog {

    /** Requests of one connection that count against no limit, as pings do, and may wait here before no more of them is read. */
    private static final int CONNECTION_QUEUE_MAX = 4096;

    /** A request counts once more for so many bytes: the usual limit of 1,000 lets 16 MB in, and not 1 GB. */
    static final int REQUEST_BYTES = 16 << 10;

    /** Room is borrowed in such pieces at least, so that loops seldom meet. */
    private static final int LOAN_REQUESTS = 64;

    /** Connections that stall share so many times the limit beyond it: with one request each, system calls would be most of the work. */
    private static final long EXCESS_LIMITS = 16;

    private final int outstandingMax;
    private final LargeRequests largeRequests;

    private final LimitListener listener;
    private final Set<Connection> stalled = new LinkedHashSet<>();
    /** Stalled too, and {@link Connection#blocked}. */
    private final Set<Connection> stalledAndBlocked = new LinkedHashSet<>();

    private int outstanding;
    /** Those with a positive xid, which count against the limit, each by its weight. */
    private int counted;
    /** Of these, those of blocked connections. */
    private int countedOfBlocked;

    private SpareRoom spare = SpareRoom.NONE;
    private int borrowed;

    private boolean ending;

    Backlog(ShardOptions options) {
        this.outstandingMax = options.outstandingMax();
        this.largeRequests = options.limits().largeRequests();
        this.listener = options.limits().listener();
    }

    void borrowFrom(SpareRoom shared) {
        spare = shared;
    }

    int outstanding() {
        return outstanding;
    }

    /** Without those that wait for their own clients. */
    int stalled() {
        return stalled.size();
    }

    /** Down to the one request that each connection may always have. */
    int excessOfEach() {
        long each = stalled.isEmpty() ? Integer.MAX_VALUE : EXCESS_LIMITS * outstandingMax / stalled.size();
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, each));
    }

    /** False if a request of that length is one large request too many. To be asked before {@link #add}. */
    boolean hasRoomFor(Connection connection, int frameBytes) {
        if (frameBytes <= largeRequests.largeAboveBytes()) {
            return true;
        }
        boolean entered = largeRequests.tryEnter(frameBytes);
        if (entered) {
            connection.largeBytes += frameBytes;
            connection.nextIsLarge = true;
        } else {
            listener.largeRequestRefused();
        }
        return entered;
    }

    void add(Pending pending) {
        pending.large = pending.connection.nextIsLarge;
        pending.connection.nextIsLarge = false;
        outstanding++;
        if (pending.xid > 0) {
            count(pending.connection, weigh(pending));
        }
    }

    /** A request is answered: it takes no more room. */
    void release(Pending pending) {
        Connection connection = pending.connection;
        outstanding--;
        if (pending.xid > 0) {
            count(connection, -weigh(pending));
        }
        if (pending.large) {
            connection.largeBytes -= pending.frameBytes;
            largeRequests.leave(pending.frameBytes);
        }
    }

    /** Nothing that this connection has asked will be answered. */
    void forget(Connection connection) {
        stalledLike(connection).remove(connection);
        outstanding -= connection.unanswered();
        count(connection, -connection.counted);
        if (connection.largeBytes > 0) {
            largeRequests.leave(connection.largeBytes);
            connection.largeBytes = 0;
        }
    }

    private static int weigh(Pending pending) {
        return 1 + pending.frameBytes / REQUEST_BYTES;
    }

    private void count(Connection connection, int requests) {
        counted += requests;
        connection.counted += requests;
        countedOfBlocked += connection.blocked ? requests : 0;
    }

    /** Its reads wait until its client has taken what was sent. */
    void block(Connection connection) {
        setBlocked(connection, true);
    }

    void unblock(Connection connection) {
        setBlocked(connection, false);
    }

    private void setBlocked(Connection connection, boolean blocked) {
        if (connection.blocked != blocked) {
            boolean waits = stalledLike(connection).remove(connection);
            connection.blocked = blocked;
            countedOfBlocked += blocked ? connection.counted : -connection.counted;
            if (waits) {
                stalledLike(connection).add(connection);
            }
        }
    }

    private Set<Connection> stalledLike(Connection connection) {
        return connection.blocked ? stalledAndBlocked : stalled;
    }

    /** Reads no more of a connection that has enough in work. */
    void stallIfOver(Connection connection) {
        if (!connection.stalled && isOver(connection)) {
            connection.stalled = true;
            stalledLike(connection).add(connection);
            connection.link.wantFrames(false);
        }
    }

    void resumeIfUnder(Connection connection) {
        if (connection.stalled && !isOver(connection)) {
            connection.stalled = false;
            stalledLike(connection).remove(connection);
            if (connection.phase == Connection.Phase.OPEN) {
                read(connection);
            }
        }
    }

    /** The shard as a whole has answered much: others may go on, too. */
    void resumeAllUnder() {
        if (!stalled.isEmpty() && hasRoomForWork()) {
            List.copyOf(stalled).forEach(this::resumeIfUnder);
        }
        if (!stalledAndBlocked.isEmpty() && counted <= outstandingMax) {
            List.copyOf(stalledAndBlocked).forEach(this::resumeIfUnder);
        }
        int unused = Math.min(borrowed, outstandingMax + borrowed - (counted - countedOfBlocked));
        if (unused > 0 && (unused == borrowed || unused > LOAN_REQUESTS)) {
            borrowed -= unused;
            spare.giveBack(unused);
        }
    }

    /** Nothing is borrowed for clients that do not take their replies. */
    private boolean hasRoomForWork() {
        int lacking = counted - countedOfBlocked - outstandingMax - borrowed;
        if (lacking <= 0) {
            return true;
        }
        int loan = spare.borrow(Math.max(lacking, LOAN_REQUESTS));
        borrowed += loan;
        return loan >= lacking;
    }

    /** Reads the connection, unless the server is to end. */
    void read(Connection connection) {
        connection.link.wantFrames(!ending);
    }

    /** From now on no connection is read. */
    void stopReading() {
        ending = true;
    }

    private boolean isOver(Connection connection) {
        return connection.unanswered() - connection.counted >= CONNECTION_QUEUE_MAX
                || connection.counted > 0 && (connection.blocked ? counted > outstandingMax : !hasRoomForWork());
    }
}
