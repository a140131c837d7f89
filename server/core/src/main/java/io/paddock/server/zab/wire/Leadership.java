package io.paddock.server.zab.wire;

/**
 * Identifies one uninterrupted period of leadership, by a leader that writes session markers. A {@code SessionMarker} is a transaction that
 * records a client's reconnect, and stops the session's older connections from writing. ZooKeeper leaders write no markers. Client
 * connections stay open across a leader change only if both leaders write markers.
 *
 * @param firstEpoch identifies the leadership; a zxid rollover changes the epoch, but not the leadership
 * @param markersAfterEpoch an epoch after which all established leaders have written session markers
 */
public record Leadership(long firstEpoch, long markersAfterEpoch) {

    /**
     * Starts a leadership. Discovery has shown that no leader was established between {@code currentEpoch} and {@code newEpoch}.
     *
     * @param previous the leadership of the new leader's current epoch; null if it is unknown or wrote no markers
     */
    public static Leadership after(Leadership previous, long currentEpoch, long newEpoch) {
        return new Leadership(newEpoch, previous == null ? currentEpoch : previous.markersAfterEpoch);
    }

    /**
     * Returns true if this leadership began after the given epoch, and the history has a marker for every session that has moved to another
     * connection since that epoch.
     */
    public boolean continuesFrom(long epoch) {
        return firstEpoch > epoch && markersAfterEpoch <= epoch;
    }
}
