package io.paddock.server.session;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.GetData;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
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

    /** What a read has found when the tree had that zxid. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Found(long zxid, ErrorCode err, byte[] body) {}

    /** Of the overtaken reads of one connection. Their replies cannot wait for a client that is slow to take them. */
    static final int REPLY_BYTES_MAX = 256 << 10;

    private final Tree tree;
    private final NodeReads nodes;
    private final long longBytesMax;

    /** Of the replica. */
    private final WireOutput scratch = new WireOutput();

    /** Of all long replies that were ever looked up. Of the replica. */
    private long foundLongBytes;

    /** Of those among them that the loop has come to. */
    private volatile long passedLongBytes;

    /** @param longBytesMax what replies may take together that were short when their reads were overtaken, and are long now */
    Overtaking(Tree tree, AclRules acls, long longBytesMax) {
        this.tree = tree;
        this.nodes = new NodeReads(tree, acls);
        this.longBytesMax = longBytesMax;
    }

    /** Whether this read, the first that waits, keeps a write waiting and need not; unless its reply is long, which only the tree tells. */
    static boolean isWanted(Pending read) {
        Connection connection = read.connection;
        return connection.newestWaitingWrite != null
                && read.verdict == null
                && (read.type == OpCode.PING || NodeReads.answers(read.body))
                && !(read.body instanceof GetData && connection.longWrites > 0)
                && connection.overtakenBytes < REPLY_BYTES_MAX
                && connection.link.isWritable()
                && connection.link.hasRoomForLongReply();
    }

    /** It goes among the writes in flight, unless its reply is long. Behind the gate. */
    boolean tryAdd(Pending read) {
        long bytes = nodes.expectedBytes(read.body);
        if (bytes > Reads.LONG_BYTES) {
            return false;
        }
        read.expectedBytes = (int) bytes;
        read.connection.overtakenBytes += read.expectedBytes;
        read.connection.inFlight.add(read);
        read.connection.unclaimedReads.add(read);
        read.connection.overtakenReads++;
        return true;
    }

    /**
     * Whether this write, the first that waits, may go now. A sync changes nothing. But its answer may come behind that of a later write, so
     * it could stand in the way of a reply that cannot wait; and the end of a local session is no transaction.
     */
    static boolean mayGo(Pending write) {
        Connection connection = write.connection;
        return connection.overtakenReads == 0
                || write.type == OpCode.SYNC
                || (connection.syncs == 0 && write.type != OpCode.CLOSE_SESSION);
    }

    /** Before the replica gets it. */
    static void onSubmitted(Pending write) {
        Connection connection = write.connection;
        count(write, 1);
        if (write.type != OpCode.SYNC && !connection.unclaimedReads.isEmpty()) {
            write.readsBefore = List.copyOf(connection.unclaimedReads);
            connection.unclaimedReads.clear();
        }
    }

    static void onAnswered(Pending write) {
        count(write, -1);
    }

    private static void count(Pending write, int change) {
        if (write.type == OpCode.SYNC) {
            write.connection.syncs += change;
        } else if (write.frameBytes > Reads.LONG_BYTES) {
            write.connection.longWrites += change;
        }
    }

    /** Takes the overtaken read that is the first in flight, to be answered now. */
    @SuppressWarnings("ReferenceEquality") // It is that very request.
    static void take(Pending read) {
        Connection connection = read.connection;
        connection.inFlight.remove();
        connection.overtakenReads--;
        connection.overtakenBytes -= read.expectedBytes;
        read.taken = true;
        if (connection.unclaimedReads.peek() == read) {
            connection.unclaimedReads.remove();
        }
    }

    /** For the replica, behind the gate. */
    void lookUp(List<Pending> reads) {
        for (Pending read : reads) {
            if (!read.taken) {
                read.found = tryFind(read);
            }
        }
    }

    /** Null if the reply is long, and there is no room for that. */
    private Found tryFind(Pending read) {
        boolean full = foundLongBytes - passedLongBytes > longBytesMax;
        if (full && nodes.expectedBytes(read.body) > Reads.LONG_BYTES) {
            return null;
        }
        scratch.clear();
        ErrorCode err = read.type == OpCode.PING ? ErrorCode.OK : nodes.serve(read, scratch);
        Found found = new Found(tree.lastZxid(), err, scratch.toByteArray());
        if (!isLong(found)) {
            return found;
        }
        scratch.release();
        foundLongBytes += full ? 0 : found.body().length;
        return full ? null : found;
    }

    /** The cursor has come to where these were looked up. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the loop writes it.
    void onPassed(List<Pending> reads) {
        for (Pending read : reads) {
            if (read.found != null && isLong(read.found)) {
                passedLongBytes += read.found.body().length;
            }
        }
    }

    private static boolean isLong(Found found) {
        return found.body().length > 2 * Reads.LONG_BYTES;
    }
}
