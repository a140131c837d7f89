package io.paddock.server.session;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.util.Arrays;
import java.util.List;

/**
 * Lets a write go to the replica while reads before it still wait for an earlier write (decision 0028). Otherwise a client that sends writes and reads
 * in turn would have one write in each force.
 *
 * <p>An overtaken read must not see that write. Its loop serves it as any other if it comes to it in time. If not, the replica looks it up
 * just before it applies the write, and the loop sends that reply and sets that watch when its cursor is at this very place of the stream.
 *
 * <p>Owned by the event loop of its shard, but for {@link #lookUp}.
 */
final class Overtaking {

    /**
     * What a read has found when the tree had that zxid.
     *
     * @param body null if it needs no tree, but only its place; others may have the same array
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Found(long zxid, ErrorCode err, byte[] body) {
        boolean isLong() {
            return err == ErrorCode.OK && body != null && body.length > Reads.LONG_BYTES;
        }
    }

    /** Of the overtaken reads of one connection, unless it borrows. Their replies cannot wait for a client that is slow to take them. */
    static final int REPLY_BYTES_MAX = 1 << 20;

    /** Of the long ones of all connections, unless they borrow: the replica copies them while it has the gate. */
    private static final int LONG_REPLY_BYTES_MAX = 4 << 20;

    /** The parts of a multiRead, or the ephemerals of a session: they are looked for each time that there may be room. */
    private static final int ZNODES_MAX = 1_000;

    /** What a znode counts as that is walked over, whether the reply shows it or not. */
    private static final int STEP_BYTES = 32;

    /** A reply may be so much longer than expected, and nobody counts it. */
    private static final int SLACK_BYTES = DataInFlight.COUNTED_BYTES_MIN;

    /** Of the room for growth: a small heap expects less, too. */
    private static final int EXPECTED_SHARE = 4;

    private final Tree tree;
    private final NodeReads nodes;
    private final int growthBytesMax;
    private final int longBytesMax;

    /** Bytes, for all loops. */
    private SpareRoom spare = SpareRoom.NONE;

    private boolean sessionsMayBeLocal;

    /** What the long replies are expected to take that are not answered. */
    private long expectedLongBytes;

    /** Of the replica. */
    private final WireOutput scratch = new WireOutput();

    /** Of the replica. */
    private byte[] lastLongBody = {};

    /** By how much all replies that were ever looked up were longer than expected. Of the replica. */
    private long foundGrowth;

    /** The same of those among them that the loop has come to. */
    private volatile long passedGrowth;

    /** @param growthBytesMax what replies may take together beyond what was expected of them */
    Overtaking(Tree tree, NodeReads nodes, int growthBytesMax) {
        this.tree = tree;
        this.nodes = nodes;
        this.growthBytesMax = growthBytesMax;
        this.longBytesMax = Math.min(LONG_REPLY_BYTES_MAX, growthBytesMax / EXPECTED_SHARE);
    }

    void borrowFrom(SpareRoom bytes) {
        spare = bytes;
    }

    /** Whether this read, the first that waits, keeps a write waiting and need not; if there is room for its reply, which only the tree tells. */
    static boolean isWanted(Pending read) {
        Connection connection = read.connection;
        return connection.newestWaitingWrite != null
                && (needsNoTree(read) || (read.verdict == null && hasBoundedWork(read.body)))
                && connection.link.isWritable()
                && connection.link.hasRoomForLongReply();
    }

    private static boolean hasBoundedWork(ClientRequest request) {
        return NodeReads.answers(request) && NodeReads.znodesOf(request) <= ZNODES_MAX;
    }

    private static boolean needsNoTree(Pending read) {
        if (read.verdict != null) {
            return !read.last && read.type != OpCode.SASL; // Its reply has no body.
        }
        return read.type == OpCode.PING
                || read.body instanceof WhoAmI
                || read.body instanceof AddWatch
                || read.body instanceof CheckWatches
                || read.body instanceof RemoveWatches;
    }

    /** It goes among the writes in flight, if there is room for its reply. Behind the gate. */
    boolean tryAdd(Pending read) {
        Connection connection = read.connection;
        if (znodesOf(read) > ZNODES_MAX) {
            return false;
        }
        long bytes = expectedBytes(read);
        long longBytes = bytes > Reads.LONG_BYTES ? bytes : 0;
        if (connection.overtakenBytes + bytes <= REPLY_BYTES_MAX && expectedLongBytes + longBytes <= longBytesMax) {
            expectedLongBytes += longBytes;
        } else if (connection.link.hasRoomForBurst() && tryBorrow(bytes)) {
            read.borrows = true;
        } else {
            return false;
        }
        read.expectedBytes = (int) bytes;
        connection.overtakenBytes += read.expectedBytes;
        connection.inFlight.add(read);
        connection.unclaimedReads.add(read);
        return true;
    }

    /** How many it looks at. Behind the gate. */
    int znodesOf(Pending read) {
        if (read.verdict != null) {
            return 1;
        }
        return read.body instanceof GetEphemerals
                ? Math.max(1, tree.ephemeralCountOf(read.connection.sessionId))
                : NodeReads.znodesOf(read.body);
    }

    private boolean tryBorrow(long bytes) {
        int loan = spare.borrow((int) Math.min(bytes, Integer.MAX_VALUE));
        if (loan < bytes) {
            spare.giveBack(loan);
        }
        return loan == bytes;
    }

    private long expectedBytes(Pending read) {
        Connection connection = read.connection;
        if (read.verdict != null) {
            return NodeReads.PART_BYTES;
        } else if (read.body instanceof GetEphemerals get) {
            // The walk counts too: the replica may have to take it.
            return nodes.bytesOfEphemerals(connection.sessionId, get)
                    + (long) STEP_BYTES * znodesOf(read)
                    + connection.creatingBytes;
        } else if (read.body instanceof WhoAmI) {
            long bytes = NodeReads.PART_BYTES;
            for (AuthId identity : read.identities) {
                bytes += (long) NodeReads.PART_BYTES + identity.id().length();
            }
            return bytes;
        }
        return expectedBytes(read.body, connection.dataInFlight);
    }

    /** A read may find what its own connection is writing. */
    private long expectedBytes(ClientRequest read, DataInFlight written) {
        if (written != null && read instanceof MultiRead multi) {
            return NodeReads.PART_BYTES
                    + multi.ops().stream()
                            .mapToLong(op -> expectedBytes(op, written))
                            .sum();
        }
        long asItIs = nodes.expectedBytes(read);
        return written != null && read instanceof GetData
                ? Math.max(asItIs, NodeReads.PART_BYTES + written.bytesAt(read.path()))
                : asItIs;
    }

    void expectLocalSessions() {
        sessionsMayBeLocal = true;
    }

    /**
     * Whether this write, the first that waits, may go now. The end of a local session is no transaction: nothing would be looked up, and its connection
     * would end before the writes that wait for a quorum are answered.
     */
    boolean mayGo(Pending write) {
        Connection connection = write.connection;
        return write.type != OpCode.CLOSE_SESSION
                || (sessionsMayBeLocal ? connection.inFlight.isEmpty() : connection.overtakenBytes == 0);
    }

    /** Before the replica gets it. */
    static void onSubmitted(Pending write) {
        Connection connection = write.connection;
        connection.creatingBytes += creatingBytes(write);
        if (DataInFlight.mayCount(write.frameBytes)) {
            if (connection.dataInFlight == null) {
                connection.dataInFlight = new DataInFlight();
            }
            connection.dataInFlight.add(write.body);
        }
        if (write.type != OpCode.SYNC && !connection.unclaimedReads.isEmpty()) {
            write.readsBefore = List.copyOf(connection.unclaimedReads);
            connection.unclaimedReads.clear();
        }
    }

    /** More than it may add to the list of its session's ephemerals. */
    private static int creatingBytes(Pending write) {
        return write.type == OpCode.CREATE || write.type == OpCode.CREATE2 || write.type == OpCode.MULTI
                ? write.frameBytes
                : 0;
    }

    static void onAnswered(Pending write) {
        write.connection.creatingBytes -= creatingBytes(write);
        if (DataInFlight.mayCount(write.frameBytes)) {
            write.connection.dataInFlight.remove(write.body);
        }
    }

    /** Takes the overtaken read that is the first in flight, to be answered now. */
    @SuppressWarnings("ReferenceEquality") // It is that very request.
    void take(Pending read) {
        Connection connection = read.connection;
        connection.inFlight.remove();
        release(read);
        read.taken = true;
        if (connection.unclaimedReads.peek() == read) {
            connection.unclaimedReads.remove();
        }
    }

    /** Before its requests are forgotten. */
    void onGone(Connection connection) {
        if (connection.overtakenBytes > 0) {
            connection.inFlight.forEach(this::release);
            connection.unclaimedReads.clear();
        }
    }

    private void release(Pending pending) {
        pending.connection.overtakenBytes -= pending.expectedBytes;
        if (pending.borrows) {
            spare.giveBack(pending.expectedBytes);
        } else if (pending.expectedBytes > Reads.LONG_BYTES) {
            expectedLongBytes -= pending.expectedBytes;
        }
    }

    /** For the replica, behind the gate. */
    void lookUp(List<Pending> reads) {
        for (Pending read : reads) {
            if (!read.taken && !read.connection.lookedUpInVain) {
                read.found = tryFind(read);
                read.connection.lookedUpInVain = read.found == null;
            }
        }
    }

    /** Null if the reply has grown, and there is no room for that. */
    private Found tryFind(Pending read) {
        if (needsNoTree(read)) {
            return new Found(tree.lastZxid(), ErrorCode.OK, null);
        }
        long room = growthBytesMax - (foundGrowth - passedGrowth);
        boolean full = room < 0;
        if (full && growth(read, nodes.expectedBytes(read.body)) > 0) {
            return null;
        } else if (read.body instanceof MultiRead && !full && growth(read, nodes.expectedBytes(read.body)) > room) {
            return null; // One znode may go beyond the room, but not a thousand.
        }
        scratch.clear();
        ErrorCode err = nodes.serve(read, scratch);
        long growth = growth(read, scratch.size());
        Found found = err == null || (full && growth > 0) ? null : new Found(tree.lastZxid(), err, takeBody());
        foundGrowth += found == null ? 0 : growth;
        if (scratch.size() > REPLY_BYTES_MAX) {
            scratch.release();
        }
        return found;
    }

    /** Who asks again and again for what does not change gets the same array. */
    private byte[] takeBody() {
        if (scratch.size() <= Reads.LONG_BYTES || scratch.size() > REPLY_BYTES_MAX) {
            return scratch.toByteArray();
        }
        if (!Arrays.equals(lastLongBody, 0, lastLongBody.length, scratch.array(), 0, scratch.size())) {
            lastLongBody = scratch.toByteArray();
        }
        return lastLongBody;
    }

    /** The cursor has come to where these were looked up. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the loop writes it.
    void onPassed(List<Pending> reads) {
        for (Pending read : reads) {
            long growth = read.found == null || read.found.body() == null ? 0 : growth(read, read.found.body().length);
            if (growth > 0) {
                passedGrowth += growth;
            }
        }
    }

    private static long growth(Pending read, long replyBytes) {
        return Math.max(0, replyBytes - read.expectedBytes - SLACK_BYTES);
    }
}
