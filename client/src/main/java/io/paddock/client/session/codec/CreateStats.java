package io.paddock.client.session.codec;

import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction.Change;
import io.paddock.client.Transaction.Deletion;
import io.paddock.common.Stat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives the stats that a ZooKeeper server leaves out of the response to a multi (decision 0039). The stat of a create describes the znode
 * as it was right after that create, so the request and the zxid determine every field except the timestamps. All operations of a multi
 * have the same timestamp.
 */
final class CreateStats {

    private static final long UNKNOWN_TIME = 0;

    private CreateStats() {}

    static Stat withoutTime(NewNode node, long zxid, long sessionId) {
        return stat(
                zxid,
                UNKNOWN_TIME,
                node.mode().isEphemeral() ? sessionId : 0,
                node.data() == null ? 0 : node.data().length);
    }

    /** Fills in the missing timestamps from any stat that the server has sent. */
    static List<Object> withSharedTime(List<Object> results) {
        for (Object result : results) {
            Stat stat = result instanceof Created created ? created.stat() : (Stat) result;
            if (stat != null && stat.mtime() != UNKNOWN_TIME) {
                return withTime(results, stat.mtime());
            }
        }
        return results;
    }

    static List<Object> withTime(List<Object> results, long timeMs) {
        List<Object> timed = new ArrayList<>(results);
        timed.replaceAll(
                result -> result instanceof Created created && created.stat().ctime() == UNKNOWN_TIME
                        ? new Created(
                                created.path(),
                                stat(
                                        created.stat().czxid(),
                                        timeMs,
                                        created.stat().ephemeralOwner(),
                                        created.stat().dataLength()))
                        : result);
        return timed;
    }

    /**
     * Returns the path of a created znode whose timestamp is unknown, so that the caller can read it. Skips znodes that the same
     * transaction deletes. Returns null if there is no such znode.
     */
    static String pathToRead(List<Change> changes, List<Object> results) {
        Set<String> deletedLater = new HashSet<>();
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (changes.get(i) instanceof Deletion deletion) {
                deletedLater.add(deletion.path());
            } else if (results.get(i) instanceof Created created
                    && created.stat().ctime() == UNKNOWN_TIME
                    && !deletedLater.contains(created.path())) {
                return created.path();
            }
        }
        return null;
    }

    private static Stat stat(long zxid, long timeMs, long owner, int dataLength) {
        return new Stat(zxid, zxid, timeMs, timeMs, 0, 0, 0, owner, dataLength, 0, zxid);
    }
}
