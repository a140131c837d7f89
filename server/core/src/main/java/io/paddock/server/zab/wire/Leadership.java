package io.paddock.server.zab.wire;

/**
 * The tenure of one leader that writes session markers. Client connections stay open across a leader change only if both leaders write
 * markers.
 *
 * @param firstEpoch identifies the leadership; a zxid rollover changes the epoch, but not the leadership
 * @param markersAfterEpoch every leader that was established in a later epoch than this has written session markers
 */
public record Leadership(long firstEpoch, long markersAfterEpoch) {

    /**
     * Starts a leadership. After discovery, no leader was established between the current epoch of the new leader and its new epoch.
     *
     * @param previous the leadership of the new leader's current epoch; null if it is unknown or wrote no markers
     */
    public static Leadership after(Leadership previous, long currentEpoch, long newEpoch) {
        return new Leadership(newEpoch, previous == null ? currentEpoch : previous.markersAfterEpoch);
    }

    /** Returns true if this leadership began after that epoch, and the history has a marker for every session that has moved since. */
    public boolean continuesFrom(long epoch) {
        return firstEpoch > epoch && markersAfterEpoch <= epoch;
    }
}
