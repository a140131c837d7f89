package io.paddock.server.space;

/**
 * Limits what a leader writes to its own transaction log. The disk levels refuse most writes much earlier, but this limit also applies to
 * session and error transactions.
 */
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

    /** Returns true if another transaction of this size leaves enough space for the next server start. */
    boolean fits(long payloadBytes);

    /** Whether so much is queued for the log that the disk level may be out of date. Followers can commit faster than the leader logs. */
    boolean awaitsMeasurement();

    /**
     * Returns true if this disk is nearly full, but still has more space than the deletes need. A disk with much more space returns false,
     * because it gives no information about the servers whose disks are full.
     */
    default boolean hasSlack() {
        return false;
    }
}
