package io.paddock.server.session.notify;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.policy.Action;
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
import java.util.stream.Stream;

/**
 * Applies the access policy to watch events. An event is withheld if the client has no grant (permission from the policy) for its path.
 *
 * <p>A client cannot notice a withheld event, so a mistake in the policy could make it wait forever. The server therefore keeps such
 * events, and sends them once the client has the grant.
 *
 * <p>The server cannot keep every event. If it has dropped some, and a policy reload lets the client read more, it closes the connection.
 * Client-side caches then read their znodes again after the reconnect.
 *
 * <p>Owned by the event loop.
 */
public final class EventPolicy {
    /**
     * The limit on the withheld events that recursive watches trigger for descendants. Other events need no limit, because the number of
     * watches bounds them.
     */
    private static final int RECURSIVE_BYTES_MAX = 1 << 20;

    private static final int EVENT_BYTES = 128;
    /** Delayed events carry no zxid, because the client may have seen later zxids meanwhile. */
    private static final long NO_ZXID = -1;

    private record Event(WatchEventType type, Path path) {
        int heapBytes() {
            return EVENT_BYTES + path.length();
        }
    }

    private static final class Backlog {
        /** A repeated event moves to the end, so the last event for a znode is always the newest. */
        final Set<Event> events = new LinkedHashSet<>();

        /**
         * The persistent watches that were restored without a grant. Their earlier events are lost, and the client was not allowed to read
         * the znodes again after its reconnect.
         */
        final Set<Path> unreadable = new LinkedHashSet<>();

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

    /** The fast path of {@link #check}. If this returns false, the caller must call {@link #check}. */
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
        Backlog backlog = backlogOf(watcher, client);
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

    /** Records the persistent watches whose znodes the client may not read. Requires a policy. */
    void onRestored(Connection watcher, SetWatches set) {
        Subject client = refresh(watcher);
        Stream.concat(set.persistent().stream(), set.recursive().stream())
                .filter(path -> !client.enforced().allows(Action.READ, path))
                .forEach(path -> {
                    if (backlogOf(watcher, client).unreadable.add(path)) {
                        limit.charge(watcher, (long) EVENT_BYTES + path.length());
                    }
                });
    }

    private Backlog backlogOf(Connection watcher, Subject client) {
        Backlog backlog = backlogs.computeIfAbsent(watcher, first -> new Backlog());
        backlog.checkedAs = client;
        return backlog;
    }

    /** Sends the withheld events that the client may now receive. They must precede every response that shows their changes. */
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
        backlog.mustReconnect |=
                (backlog.hasDropped || !backlog.unreadable.isEmpty()) && client.readsMoreThanUnder(earlier);
        if (!client.enforced().isSameAs(earlier.enforced())) {
            for (Path path : List.copyOf(backlog.unreadable)) {
                if (client.enforced().allows(Action.READ, path)) {
                    backlog.unreadable.remove(path);
                    limit.charge(watcher, -((long) EVENT_BYTES + path.length()));
                }
            }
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

    /** Applies a policy reload to all clients with withheld events, including idle clients. Returns the connections to close. */
    public List<Connection> releaseAll() {
        List<Connection> incomplete = new ArrayList<>();
        backlogs.forEach((watcher, backlog) -> {
            refresh(watcher);
            if (backlog.mustReconnect) {
                announceLoss(watcher);
                incomplete.add(watcher);
            }
        });
        return incomplete;
    }

    /**
     * Notifies Paddock's client that events were lost. Otherwise the client would assume that the next server replays every event that it
     * has missed (client protocol, section 5.7). Other clients do not expect this frame.
     */
    private void announceLoss(Connection watcher) {
        if (watcher.requests().tracksWrites()) {
            WireOutput out = outbox.of(watcher).buffer();
            Replies.end(
                    out,
                    Replies.begin(
                            out,
                            RequestHeader.SET_WATCHES_XID,
                            watcher.requests().seenZxid(),
                            ErrorCode.NO_AUTH.code()));
        }
    }

    public boolean hasBacklogs() {
        return !backlogs.isEmpty();
    }

    void onDisconnected(Connection connection) {
        backlogs.remove(connection);
    }
}
