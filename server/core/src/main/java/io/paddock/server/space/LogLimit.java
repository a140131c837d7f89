package io.paddock.server.space;

/** What a leader's own disk can still log. The disk levels refuse most writes long before; this limit also holds for sessions and errors. */
public interface LogLimit {

    LogLimit NONE = new LogLimit() {
        @Override
        public boolean fits(long payloadBytes) {
            return true;
        }

        @Override
        public boolean awaitsMeasurement() {
            return false;
        }
    };

    /** Whether another transaction leaves the space that the next start needs. */
    boolean fits(long payloadBytes);

    /** Whether so much is queued for the log that the disk level may be out of date. Followers can commit faster than the leader logs. */
    boolean awaitsMeasurement();

    /** Whether this disk is near its floor, but has more than the deletes need. A disk with much more space says nothing about the full ones. */
    default boolean hasSlack() {
        return false;
    }
}
