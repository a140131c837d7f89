package io.paddock.client.session;

import io.paddock.common.protocol.WatcherEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Prevents duplicate watch events after a reconnect. When a client restores its watches on a new connection, the server replays the events
 * after a given zxid. This class tracks the zxid up to which the client has received all events, and the events that it has delivered after
 * that zxid.
 *
 * <p>A connection may break between two events of one transaction, or before a server has replayed all missed events. The next server then
 * sends some events again, and the client must not deliver them twice.
 *
 * <p>Owned by the I/O thread.
 */
final class SeenEvents {

    private record Event(WatcherEvent event, long zxid) {}

    /** The highest zxid of any event. */
    private long lastZxid;
    /** True from when the watches are sent on a new connection until a server has confirmed them. */
    private boolean restoringWatches;

    /**
     * True if the missed events cannot be replayed: the watches come from another session, the server has dropped events, or the ensemble's
     * data was rolled back.
     */
    private boolean replayImpossible;

    /** The zxid up to which the client has received all events. */
    private long completeUntilZxid;
    /**
     * The events delivered after {@link #completeUntilZxid}. Normally these are the events of the last transaction. While the watches are
     * being restored, they include all events since the restore began.
     */
    private final List<Event> delivered = new ArrayList<>();
    /** The events in {@link #delivered} that the new server will send again. */
    private final List<Event> expectedDuplicates = new ArrayList<>();

    /** Returns the highest zxid of any event. */
    long lastZxid() {
        return lastZxid;
    }

    /**
     * Called when a new connection restores the watches. Returns the zxid after which they may have missed events, or a negative value if
     * it is unknown.
     *
     * @param repliesZxid the highest zxid of any response. No earlier event is missing, because a server sends an event before any response
     *     that shows the change.
     */
    long onReset(long repliesZxid) {
        if (!restoringWatches) {
            completeUntilZxid = Math.max(repliesZxid, lastZxid - 1);
            delivered.removeIf(event -> event.zxid <= completeUntilZxid);
        }
        restoringWatches = true;
        expectedDuplicates.clear();
        expectedDuplicates.addAll(delivered);
        return replayImpossible ? -1 : completeUntilZxid;
    }

    /** Called when the server has restored the watches. All further events are new changes on that server, not replayed events. */
    void onResetDone() {
        restoringWatches = false;
        replayImpossible = false;
        expectedDuplicates.clear();
        delivered.removeIf(event -> event.zxid < lastZxid);
    }

    /** Called when no replay can be complete, because the watches continue in another session or the server has dropped events. */
    void onEventsLost() {
        replayImpossible = true;
    }

    /** Discards the event history. Called when the ensemble's data has been rolled back to an earlier state. */
    void forget() {
        lastZxid = 0;
        restoringWatches = false;
        replayImpossible = true;
        delivered.clear();
    }

    /** Records an event. Returns false if the event was already delivered on an earlier connection. */
    boolean isNew(WatcherEvent event, long zxid) {
        if (zxid <= 0) {
            return true; // The event has no zxid, so it cannot be matched to one transaction.
        }
        Event received = new Event(event, zxid);
        if (!expectedDuplicates.isEmpty() && expectedDuplicates.remove(received)) {
            return false;
        }
        if (zxid > lastZxid) {
            lastZxid = zxid;
            if (!restoringWatches) {
                delivered.clear();
            }
        }
        if (restoringWatches || zxid == lastZxid) {
            delivered.add(received);
        }
        return true;
    }
}
