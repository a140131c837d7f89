package io.paddock.client.session;

import io.paddock.common.protocol.WatcherEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the zxid up to which a session's watches have missed no event, and the events delivered after that zxid. A
 * connection may break between two events of one transaction, or before a server has replayed all missed events. The
 * next server then sends some events again, and the client must not deliver them twice.
 *
 * <p>Owned by the I/O thread.
 */
final class SeenEvents {

    private record Event(WatcherEvent event, long zxid) {}

    /** Of all events. */
    private long lastZxid;
    /** The watches were set again, and that is not answered. */
    private boolean resetting;

    /** What the watches have missed is not to be had: they were those of another session, or the data were set back. */
    private boolean missedUnknown;

    private long missedNothingUntil;
    /** Behind that: those of the last transaction, or all since the watches were to be set again. */
    private final List<Event> told = new ArrayList<>();
    /** Of these, what the new server will repeat. */
    private final List<Event> repeated = new ArrayList<>();

    /** The highest zxid that any event had. */
    long lastZxid() {
        return lastZxid;
    }

    /**
     * A new connection sets the watches again. Gives the zxid behind which they may have missed something; negative if it is unknown.
     *
     * @param repliesZxid everything that happened before is known: a server tells events before what shows the change
     */
    long onReset(long repliesZxid) {
        if (!resetting) {
            missedNothingUntil = Math.max(repliesZxid, lastZxid - 1);
            told.removeIf(event -> event.zxid <= missedNothingUntil);
        }
        resetting = true;
        repeated.clear();
        repeated.addAll(told);
        return missedUnknown ? -1 : missedNothingUntil;
    }

    /** The watches are set: what comes from now on happens now, as far as that server is. */
    void onResetDone() {
        resetting = false;
        missedUnknown = false;
        repeated.clear();
        told.removeIf(event -> event.zxid < lastZxid);
    }

    /** No replay can be complete: the watches go on in another session, or the server has dropped events. */
    void onEventsLost() {
        missedUnknown = true;
    }

    /** The data were set back: what was seen is no more. */
    void forget() {
        lastZxid = 0;
        resetting = false;
        missedUnknown = true;
        told.clear();
    }

    /** False if it was told on an earlier connection. */
    boolean isNew(WatcherEvent event, long zxid) {
        if (zxid <= 0) {
            return true; // It stands for no single change.
        }
        Event one = new Event(event, zxid);
        if (!repeated.isEmpty() && repeated.remove(one)) {
            return false;
        }
        if (zxid > lastZxid) {
            lastZxid = zxid;
            if (!resetting) {
                told.clear();
            }
        }
        if (resetting || zxid == lastZxid) {
            told.add(one);
        }
        return true;
    }
}
