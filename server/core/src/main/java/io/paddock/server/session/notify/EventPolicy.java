package io.paddock.server.session.notify;

import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.policy.Subject;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Replies;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies the access policy to watch events. A client cannot notice a withheld event, and would wait for ever after a mistake in the policy. So the
 * server keeps such events, and sends them once the client has the grant. If the server has dropped some, it closes the connection when a reload lets
 * the client read more, because caches read their znodes again after a reconnect.
 *
 * <p>Owned by the event loop.
 */
public final class EventPolicy {
    /** Limits the events below recursive watches. The number of watches limits the other events. */
    private static final int RECURSIVE_BYTES_MAX = 1 << 20;

    private static final int EVENT_BYTES = 128;
    /** The client may have seen later zxids meanwhile. */
    private static final long NO_ZXID = -1;

    private record Event(WatchEventType type, Path path) {
        int heapBytes() {
            return EVENT_BYTES + path.length();
        }
    }

    private static final class Backlog {
        /** A repeated event has the place of its last occurrence, so the last event of a znode is still the newest. */
        final Set<Event> events = new LinkedHashSet<>();

        Subject checkedAs;
        long heapBytes;
        boolean hasDropped;
        boolean mustReconnect;
    }

    private final ClientGrants clients;
    private final ClientStateLimit limit;
    private final Outbox outbox;
    private final Map<Connection, Backlog> backlogs = new LinkedHashMap<>();

    public EventPolicy(ClientGrants clients, ClientStateLimit limit, Outbox outbox) {
        this.clients = clients;
        this.limit = limit;
        this.outbox = outbox;
    }

    /** The fast path of {@link #check}, which must follow if this returns false. */
    boolean isGranted(Connection watcher, WatchEventType type, Path path) {
        return clients.guard() == null || refresh(watcher).granted().allowsEvent(type, path);
    }

    /** Returns true if the caller must send the event now. {@code watched} is the deepest path whose watch has caused it. */
    boolean check(Connection watcher, WatchEventType type, Path path, Path watched) {
        if (clients.guard() == null) {
            return true;
        }
        Subject client = refresh(watcher);
        if (clients.guard().checkEvent(client, type, path, watched)) {
            return true;
        }
        Backlog backlog = backlogs.computeIfAbsent(watcher, first -> new Backlog());
        backlog.checkedAs = client;
        Event event = new Event(type, path);
        if (backlog.events.remove(event)) {
            backlog.events.add(event);
        } else if (client.granted().isForeignEvent(path, watched)
                || (!watched.equals(path) && backlog.heapBytes > RECURSIVE_BYTES_MAX)) {
            backlog.hasDropped = true;
        } else {
            backlog.events.add(event);
            charge(watcher, backlog, event.heapBytes());
        }
        return false;
    }

    /** Sends the kept events that the client may have by now. They must precede every response that shows their changes. */
    void release(Connection watcher) {
        if (!backlogs.isEmpty()) {
            refresh(watcher);
        }
    }

    private Subject refresh(Connection watcher) {
        Subject client = clients.subject(watcher);
        Backlog backlog = backlogs.isEmpty() ? null : backlogs.get(watcher);
        if (backlog == null || backlog.checkedAs.equals(client)) {
            return client;
        }
        Subject earlier = backlog.checkedAs;
        backlog.checkedAs = client;
        backlog.mustReconnect |= backlog.hasDropped && client.readsMoreThanUnder(earlier);
        if (!client.enforced().isSameAs(earlier.enforced())) {
            for (Iterator<Event> kept = backlog.events.iterator(); kept.hasNext(); ) {
                Event event = kept.next();
                if (client.enforced().allowsEvent(event.type, event.path)) {
                    Replies.event(outbox.of(watcher).buffer(), event.type, event.path, NO_ZXID);
                    kept.remove();
                    charge(watcher, backlog, -event.heapBytes());
                }
            }
        }
        return client;
    }

    private void charge(Connection watcher, Backlog backlog, int bytes) {
        backlog.heapBytes += bytes;
        limit.charge(watcher, bytes);
    }

    /** Applies a reload to idle clients too. Returns the connections to close. */
    public List<Connection> releaseAll() {
        List<Connection> incomplete = new ArrayList<>();
        backlogs.forEach((watcher, backlog) -> {
            refresh(watcher);
            if (backlog.mustReconnect) {
                incomplete.add(watcher);
            }
        });
        return incomplete;
    }

    public boolean hasBacklogs() {
        return !backlogs.isEmpty();
    }

    void onDisconnected(Connection connection) {
        backlogs.remove(connection);
    }
}
