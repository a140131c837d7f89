package io.paddock.server.session.notify;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.policy.Grants;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.tree.AclRules;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the events that a client missed while it was disconnected, if the client had no permission to read them when it restored its
 * watches. Some clients authenticate only after restoring their watches, and would wait forever on watches that have already fired. The
 * server sends these events once the client has authenticated.
 *
 * <p>Belongs to one connection. Owned by that connection's event loop.
 */
final class WithheldEvents {

    /** Limits the memory for a client that never authenticates. Further events are dropped, like any event that its watcher may not read. */
    private static final int BYTES_MAX = 1 << 20;

    private static final int EVENT_BYTES = 64;

    /**
     * The events are dropped after this many authentications. Each authentication checks all remaining events, and a client may
     * authenticate thousands of times.
     */
    private static final int AUTHENTICATIONS_MAX = 32;

    /** @param acl the znode's ACL when the watch was restored */
    private record Event(WatchEventType type, Path path, List<Acl> acl) {}

    private List<Event> events = new ArrayList<>();
    private long bytes;
    private int authentications;

    void add(WatchEventType type, Path path, List<Acl> acl) {
        bytes += EVENT_BYTES + path.length();
        if (bytes <= BYTES_MAX) {
            events.add(new Event(type, path, acl));
        }
    }

    /** Returns an upper bound on the heap usage of the events. */
    long heapBytes() {
        return Math.min(bytes, BYTES_MAX) * 3 / 2;
    }

    /** Writes the events that these identities may read. Returns false if no events remain or the remaining events must be dropped. */
    boolean writeReadable(List<AuthId> identities, AclRules acls, Grants grants, long zxid, WireOutput out) {
        List<Event> remaining = new ArrayList<>();
        for (Event event : events) {
            if (acls.allows(event.acl(), Acl.READ, identities) && grants.allowsEvent(event.type(), event.path())) {
                Replies.event(out, event.type(), event.path(), zxid);
            } else {
                remaining.add(event);
            }
        }
        events = remaining;
        return !remaining.isEmpty() && ++authentications < AUTHENTICATIONS_MAX;
    }
}
