package io.paddock.server.session;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.AclRules;
import io.paddock.server.txn.Change;
import io.paddock.server.watch.WatchTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the watchers of a shard what the replica has applied, and says when that is enough for one flush. It needs no tree.
 *
 * <p>Owned by the event loop of its shard.
 */
final class Events {

    /** Events for one flush: some milliseconds of work. With many watchers it is more, so that each gets a system call's worth. */
    static final int FLUSH_BYTES = 4 << 20;

    private final WatchTable<Connection> watches;
    private final Departures departures;
    private final AclRules acls;
    private final Outbox outbox;
    private final ShardMeter meter;
    private final LimitListener listener;

    /** The event that is being fired, the same for all; empty until one watcher is found. */
    private final WireOutput frame = new WireOutput();

    /** Since the last flush. Those that a watcher may not see count too: they take their time. */
    private long bytes;

    /** The same for each watcher; null unless the busiest are to be cut off. */
    private Map<Connection, Long> bytesByWatcher;

    Events(
            WatchTable<Connection> watches,
            Departures departures,
            AclRules acls,
            Outbox outbox,
            ShardMeter meter,
            LimitListener listener) {
        this.watches = watches;
        this.departures = departures;
        this.acls = acls;
        this.outbox = outbox;
        this.meter = meter;
        this.listener = listener;
    }

    boolean hasWatchers() {
        return watches.watchCount() > 0;
    }

    /** Whether there is to be a flush before the next change is fired. */
    boolean areEnough() {
        return bytes >= FLUSH_BYTES && bytes >= (long) Outbox.OWN_BYTES_MAX * outbox.receivers();
    }

    void fire(Change change) {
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
            notify(watcher, acl);
        });
        if (watchers > 0) {
            bytes += (long) watchers * frame.size();
            frame.clear();
            meter.fired(type, watchers);
        }
    }

    private void notify(Connection watcher, List<Acl> acl) {
        if (watcher.gone) {
            return;
        }
        if (acls.allows(acl, Acl.READ, watcher.identities)) {
            outbox.of(watcher).raw(frame.array(), 0, frame.size());
            watcher.stats.sent();
            meter.notified(frame.size());
        }
        if (bytesByWatcher != null) {
            bytesByWatcher.merge(watcher, (long) frame.size(), Long::sum);
        }
    }

    /**
     * Changes come faster than their events can be sent, and nothing can slow down the writers of a whole ensemble. If the next flush is a
     * full one too, the connections that get the most of it end behind it.
     */
    void cutOffBusiest() {
        departures.removeAll(); // Or their events would fill the flush, and others be blamed for it.
        if (bytesByWatcher == null) {
            bytesByWatcher = new LinkedHashMap<>();
        }
    }

    void beforeFlush() {
        if (bytesByWatcher != null && !bytesByWatcher.isEmpty() && areEnough()) {
            long most = Collections.max(bytesByWatcher.values());
            bytesByWatcher.values().removeIf(ofOne -> 2 * ofOne < most);
            outbox.endAll(bytesByWatcher.keySet());
            listener.watchersCutOff(bytesByWatcher.keySet());
        }
        bytesByWatcher = null;
        bytes = 0;
    }
}
