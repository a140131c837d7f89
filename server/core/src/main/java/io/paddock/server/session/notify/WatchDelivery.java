package io.paddock.server.session.notify;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.tree.AclRules;
import io.paddock.server.txn.Change;
import io.paddock.server.watch.WatchTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the watch events of applied changes, and signals when there are enough events for one flush. Does not access the tree. Owned by the
 * event loop.
 */
public final class WatchDelivery {

    /**
     * The bytes of events per flush, which is a few milliseconds of work. With many watchers the limit is higher, so that each system call
     * sends enough data.
     */
    public static final int FLUSH_BYTES = 4 << 20;

    private final WatchTable<Connection> watches;
    private final DeferredWatchRemoval deferredRemoval;
    private final AclRules acls;
    private final EventPolicy policy;
    private final Outbox outbox;
    private final ShardMeter meter;
    private final LimitListener listener;

    /** The event being sent, encoded once for all watchers; empty until the first watcher is found. */
    private final WireOutput frame = new WireOutput();

    /**
     * The bytes of events since the last flush. Includes events that a watcher is not allowed to read, because processing them takes time
     * too.
     */
    private long bytes;

    /** Null unless the busiest watchers are about to be disconnected. */
    private Map<Connection, Long> bytesByWatcher;

    public WatchDelivery(
            WatchTable<Connection> watches,
            DeferredWatchRemoval deferredRemoval,
            AclRules acls,
            EventPolicy policy,
            Outbox outbox,
            ShardMeter meter,
            LimitListener listener) {
        this.watches = watches;
        this.deferredRemoval = deferredRemoval;
        this.acls = acls;
        this.policy = policy;
        this.outbox = outbox;
        this.meter = meter;
        this.listener = listener;
    }

    public boolean hasWatchers() {
        return watches.watchCount() > 0;
    }

    /** Returns true if the loop must flush its output before it processes the next change. */
    public boolean needsFlush() {
        return bytes >= FLUSH_BYTES && bytes >= (long) Outbox.OWN_BYTES_MAX * outbox.receivers();
    }

    public void fire(Change change) {
        fire(change.type(), change.path(), change.acl(), change.zxid());
        if (change.parent() != null) {
            fire(WatchEventType.NODE_CHILDREN_CHANGED, change.parent(), change.parentAcl(), change.zxid());
        }
    }

    private void fire(WatchEventType type, Path path, List<Acl> acl, long zxid) {
        int watchers = watches.fire(type, path, watcher -> {
            if (frame.size() == 0) {
                Replies.event(frame, type, path, zxid);
            }
            send(watcher, type, path, acl);
        });
        if (watchers > 0) {
            bytes += (long) watchers * frame.size();
            frame.clear();
            meter.fired(type, watchers);
        }
    }

    private void send(Connection watcher, WatchEventType type, Path path, List<Acl> acl) {
        if (watcher.isDisconnected()) {
            return;
        }
        if (acls.allows(acl, Acl.READ, watcher.identities()) && passesPolicy(watcher, type, path)) {
            outbox.of(watcher).buffer().raw(frame.array(), 0, frame.size());
            watcher.stats().sent();
            meter.notified(frame.size());
        }
        if (bytesByWatcher != null) {
            bytesByWatcher.merge(watcher, (long) frame.size(), Long::sum);
        }
    }

    private boolean passesPolicy(Connection watcher, WatchEventType type, Path path) {
        return policy.isGranted(watcher, type, path)
                || policy.check(watcher, type, path, watches.firedWatch(path, watcher));
    }

    /**
     * Called when changes arrive faster than their events can be sent. One server cannot slow down the writers of a whole ensemble. So if
     * the events fill the next flush too, the connections that receive the most events are closed after that flush.
     */
    public void disconnectBusiest() {
        // Otherwise events for closed connections would fill the flush, and the wrong clients would be closed.
        deferredRemoval.removeAll();
        if (bytesByWatcher == null) {
            bytesByWatcher = new LinkedHashMap<>();
        }
    }

    public void beforeFlush() {
        if (bytesByWatcher != null && !bytesByWatcher.isEmpty() && needsFlush()) {
            long most = Collections.max(bytesByWatcher.values());
            bytesByWatcher.values().removeIf(watcherBytes -> 2 * watcherBytes < most);
            bytesByWatcher.keySet().forEach(watcher -> watcher.closingFor(DisconnectCause.SLOW_CLIENT));
            bytesByWatcher.keySet().forEach(outbox::closeAfterFlush);
            listener.watchersCutOff(bytesByWatcher.keySet());
        }
        bytesByWatcher = null;
        bytes = 0;
    }

    /** Returns the component that removes the watches of closed connections in portions. */
    public DeferredWatchRemoval departures() {
        return deferredRemoval;
    }
}
