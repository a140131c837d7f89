package io.paddock.server.space;

/**
 * Limits what a leader writes to its own transaction log. Most writes are refused much earlier, based on the {@link DiskLevel}. But this
 * limit also applies to session and error transactions.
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

    /**
     * Returns true if so much is queued for the log that the last measured disk level may be out of date. This can happen because followers
     * can commit faster than the leader logs.
     */
    boolean awaitsMeasurement();

    /**
     * Returns true if this disk is nearly full, but still has more space than the deletes need. Returns false for a disk with plenty of
     * space. Another server's disk must be the full one then, and this server cannot know how much space is left there.
     */
    default boolean hasSlack() {
        return false;
    }
}
