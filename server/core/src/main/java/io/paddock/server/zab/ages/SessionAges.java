package io.paddock.server.zab.ages;

import static io.paddock.server.zab.ages.ActivityTimes.UNKNOWN;

import io.paddock.common.OpCode;
import io.paddock.server.txn.TxnHeader;

/**
 * One voter's record of each session's age, which is the time since the session's last activity. The ages survive a role change, but not a
 * restart. All times are on the leader's session clock, which is the clock for session expiry. So the ages grow only while a leader
 * advances that clock. An unknown age counts as 0, so forgetting an age is always safe.
 *
 * <p>Owned by the replica thread.
 */
public final class SessionAges {
    private static final long NO_MEMBERS = -1;

    private ActivityTimes times = new ActivityTimes();
    /** Converts the stored times to the current leader's clock. */
    private long offsetMs;

    private long clockMs;
    private long membersVersion = NO_MEMBERS;

    /** Switches to another leader's clock, whose current time is {@code newClockMs}. All ages stay the same. */
    public void changeClock(long newClockMs) {
        offsetMs += newClockMs - clockMs;
        clockMs = newClockMs;
    }

    /** Advances the clock, and applies the message's entries. Takes ownership of the entries if the message has all sessions. */
    public void apply(AgeMessage message) {
        clockMs = message.clockMs();
        if (message.kind() == AgeMessage.Kind.ALL) {
            times = message.times();
            offsetMs = 0;
        } else {
            message.times().forEach(this::set);
        }
    }

    private void set(long sessionId, long activeMs) {
        if (activeMs == UNKNOWN) {
            times.remove(sessionId);
        } else {
            times.put(sessionId, activeMs - offsetMs);
        }
    }

    /**
     * Resets a session's age when a transaction creates the session, or records a reconnect (a {@code SessionMarker}). The commit of either
     * transaction proves that the client was active, and may come before the next heartbeat updates the age.
     */
    public void onLogged(TxnHeader txn) {
        if (txn.type() == OpCode.CREATE_SESSION || txn.cxid() == TxnHeader.SESSION_MARKER_CXID) {
            times.remove(txn.sessionId());
        }
    }

    public void forget() {
        times = new ActivityTimes();
    }

    /**
     * Records that these ages are complete for the given version of the member list. They include all activity that a leader had confirmed
     * before that version was proposed.
     */
    public void markCompleteFor(long version) {
        membersVersion = version;
    }

    public boolean isCompleteFor(long version) {
        return membersVersion == version;
    }

    /** Returns the time of the session's last activity, or {@link ActivityTimes#UNKNOWN}. */
    public long activeMs(long sessionId) {
        long storedMs = times.get(sessionId);
        return storedMs == UNKNOWN ? UNKNOWN : storedMs + offsetMs;
    }

    /** Returns a copy of the entries whose last activity is at or after {@code sinceMs}. */
    public ActivityTimes activeSince(long sinceMs) {
        ActivityTimes copy = new ActivityTimes();
        times.forEach((sessionId, storedMs) -> {
            if (storedMs + offsetMs >= sinceMs) {
                copy.put(sessionId, storedMs + offsetMs);
            }
        });
        return copy;
    }

    public AgeMessage all() {
        return new AgeMessage(AgeMessage.Kind.ALL, clockMs, activeSince(Long.MIN_VALUE));
    }
}
