package io.paddock.client.session;

import io.paddock.client.WatchEvent;
import io.paddock.client.WatchEvent.Kind;
import io.paddock.client.Watcher;
import io.paddock.client.session.callback.CallbackQueue;
import io.paddock.client.session.callback.EventBacklog;
import io.paddock.client.session.codec.Chroot;
import io.paddock.client.watch.PersistentWatch;
import io.paddock.client.watch.ResetBatches;
import io.paddock.client.watch.WatchTable;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WatchType;
import io.paddock.common.protocol.WatcherEvent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches of a session and what their watchers are told.
 *
 * <p>Owned by the I/O thread.
 */
final class SessionWatches {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final WatchTable table = new WatchTable();
    private final Chroot chroot;
    private final CallbackQueue callbacks;
    private final CallbackQueue steps;
    private final EventBacklog backlog;

    /** addWatch requests without a reply yet: a watch on the same path must not be removed meanwhile. */
    private final Map<AddWatch, Integer> addsUnderWay = new HashMap<>();

    private final SeenEvents seen = new SeenEvents();
    /** What was sent to set watches again and is not answered. */
    private final ArrayDeque<SetWatches> resets = new ArrayDeque<>();

    SessionWatches(Chroot chroot, CallbackQueue callbacks, CallbackQueue steps) {
        this.chroot = chroot;
        this.callbacks = callbacks;
        this.steps = steps;
        this.backlog = new EventBacklog(callbacks);
    }

    WatchTable table() {
        return table;
    }

    void onAddSent(AddWatch add) {
        addsUnderWay.merge(add, 1, Integer::sum);
    }

    void onAddAnswered(AddWatch add) {
        addsUnderWay.computeIfPresent(add, (key, count) -> count == 1 ? null : count - 1);
    }

    /** Nothing that was under way will be answered. */
    void onConnectionLost() {
        addsUnderWay.clear();
        resets.clear();
    }

    void onEvent(WatcherEvent event, long zxid) {
        if (!seen.isNew(event, zxid)) {
            return;
        }
        String path = event.path().toString();
        Collection<Watcher> told = table.fire(event.type(), path);
        if (!told.isEmpty()) {
            WatchEvent shown = new WatchEvent(kind(event.type()), chroot.toClient(path), zxid);
            told.forEach(watcher -> tell(watcher, shown));
        }
    }

    /** What sets the watches again on a new connection. */
    List<SetWatches> resets(long lastZxid) {
        resets.clear();
        resets.addAll(ResetBatches.of(table, lastZxid, seen.onReset(lastZxid)));
        if (resets.isEmpty()) {
            seen.onResetDone();
        }
        return List.copyOf(resets);
    }

    boolean areBeingRestored() {
        return !resets.isEmpty();
    }

    /** Handles the response to a request that restores watches. */
    void onWatchesSet(int code, boolean nothingMissed) {
        if (code == ErrorCode.QUOTA_EXCEEDED.code()) {
            // The server closes the connection, and the next connection restores all watches.
            LOG.warn(
                    "The server has no memory for this session's watches (maxClientStateBytes); the client reconnects.");
            return;
        }
        onReset(nothingMissed);
        if (code == ErrorCode.NO_AUTH.code()) {
            LOG.warn("The server's access policy has dropped watch events; the watchers get EVENTS_MISSED.");
            seen.onEventsLost();
        } else if (code != 0) {
            LOG.warn("The server failed to restore the watches (error {}); events will be missed.", code);
        }
    }

    /** @param nothingMissed the server has told everything that has happened meanwhile */
    private void onReset(boolean nothingMissed) {
        SetWatches reset = resets.poll();
        if (reset != null && !nothingMissed) {
            table.forEachLasting(AddWatchMode.PERSISTENT, reset.persistent(), this::tellMissed);
            table.forEachLasting(AddWatchMode.PERSISTENT_RECURSIVE, reset.recursive(), this::tellMissed);
        }
        if (resets.isEmpty()) {
            seen.onResetDone();
        }
    }

    /** The highest zxid that any event had. */
    long lastZxid() {
        return seen.lastZxid();
    }

    void onDataSetBack() {
        seen.forget();
    }

    private void tellMissed(String path, Watcher watcher) {
        tell(watcher, new WatchEvent(Kind.EVENTS_MISSED, chroot.toClient(path), -1));
    }

    void tellEnd(String path, Watcher watcher) {
        tell(watcher, new WatchEvent(Kind.WATCH_ENDED, chroot.toClient(path), -1));
    }

    /** Takes all watches of this type on the path away; false if there was none. */
    boolean removeAll(String path, WatchType type) {
        Collection<Watcher> removed = table.removeAll(path, type);
        removed.forEach(watcher -> tellEnd(path, watcher));
        return !removed.isEmpty();
    }

    /** Takes one watcher of a watch that stays away. */
    void remove(PersistentWatch watch) {
        if (table.remove(watch)) {
            tellEnd(watch.path(), watch.watcher());
        }
    }

    /** True if somebody here needs the same watch of the server, or is just setting it. */
    boolean isNeeded(PersistentWatch watch, AddWatch sameWatch) {
        return table.has(watch.path(), watch.mode()) || addsUnderWay.containsKey(sameWatch);
    }

    /** The session is over; watches that stay can go on in the next one. */
    void endOneShot() {
        table.clearOneShot(this::tellEnd);
        seen.onEventsLost();
    }

    void endAll() {
        endOneShot();
        table.clearLasting(this::tellEnd);
    }

    private void tell(Watcher watcher, WatchEvent event) {
        if (watcher instanceof EventBacklog.Subscriber subscriber) {
            backlog.add(subscriber, event);
        } else {
            CallbackQueue queue = watcher instanceof RecipeWatcher ? steps : callbacks;
            queue.add(() -> watcher.onEvent(event));
        }
    }

    private static Kind kind(WatchEventType type) {
        return switch (type) {
            case NODE_CREATED -> Kind.CREATED;
            case NODE_DELETED -> Kind.DELETED;
            case NODE_DATA_CHANGED -> Kind.DATA_CHANGED;
            case NODE_CHILDREN_CHANGED -> Kind.CHILDREN_CHANGED;
        };
    }
}
