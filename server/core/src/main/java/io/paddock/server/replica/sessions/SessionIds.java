package io.paddock.server.replica.sessions;

import io.paddock.common.protocol.ProtectedSession;
import java.util.Collection;
import java.util.Random;
import java.util.function.LongPredicate;

/**
 * Hands out session ids (client protocol, section 2.6): the server's id in the high byte, 40 bits of the wall clock at
 * start, and a count. Never 0, never the container mark, never one that is in use.
 *
 * <p>No id is given away twice, not even after its session is closed and forgotten (hazard H33). While the clock is ahead
 * of everything that this server remembers, the clock alone makes it so. Where it is not, it was set back or another server
 * of this id ran with a faster one, and nobody knows which ids were given away: then the count goes on at a random place
 * behind the newest id that is known.
 *
 * <p>The ID of a protected session has a mark before the clock, and 8 bits fewer for the count. No other ID has the mark.
 */
public final class SessionIds {

    private static final long CONTAINER_MARK = Long.MIN_VALUE;

    /** Where the count goes on, at least and at most, behind the newest id: 65 s and 195 days of the clock. */
    private static final long LEAP_MIN = 1L << 32;

    private static final long LEAP_MAX = 1L << 50;

    private static final long BELOW_SERVER = 0x00ff_ffff_ffff_ffffL;

    private static final long BELOW_MARK = BELOW_SERVER >>> Byte.SIZE;

    private final boolean protect;

    private long next;

    private SessionIds(boolean protect, long first) {
        this.protect = protect;
        this.next = first;
    }

    /**
     * @param protect whether the sessions begin with a secret
     * @param newestTxnMs wall clock of the newest transaction that is known; 0 without one
     * @param known the sessions that are open, of whatever server
     */
    public static SessionIds from(
            long serverId, boolean protect, long wallMs, long newestTxnMs, Collection<Long> known, Random random) {
        long clock = wallMs << 24 >>> 8;
        long newest = newestTxnMs << 24 >>> 8;
        for (long id : known) {
            if (isOf(serverId, id) && ProtectedSession.isProtected(id) == protect) {
                newest = Math.max(newest, (protect ? id << Byte.SIZE : id) & BELOW_SERVER);
            }
        }
        long first =
                newest == 0 || clock > newest ? clock : newest + random.nextLong(LEAP_MIN, LEAP_MAX) & BELOW_SERVER;
        return new SessionIds(
                protect, serverId << 56 | (protect ? ProtectedSession.ID_MARK | first >>> Byte.SIZE : first));
    }

    /** Whether that server has given it away. */
    public static boolean isOf(long serverId, long id) {
        return id >>> 56 == (serverId & 0xff);
    }

    /** Never below what another one would hand out next. */
    public SessionIds notBelow(SessionIds other) {
        return other == null || next >= other.next ? this : other;
    }

    public long next(LongPredicate inUse) {
        long id;
        do {
            if (ProtectedSession.isProtected(next) != protect) {
                // Protected IDs wrap around within the marked range, and the others skip it.
                next += protect ? -(BELOW_MARK + 1) : BELOW_MARK + 1;
            }
            id = next++;
        } while (id == 0 || id == CONTAINER_MARK || inUse.test(id));
        return id;
    }
}
