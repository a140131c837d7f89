package io.paddock.server.session.notify;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.stream.RecentChanges;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.Request;
import io.paddock.server.tree.AclRules;
import io.paddock.server.txn.Change;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replays the events that a client's persistent watches missed while the client was disconnected. It also records the paths of those
 * events. The client passes each event to a one-time watch on the same path too, so the server must not restore or trigger that watch
 * again.
 *
 * <p>Used for one request, under the tree lock.
 */
final class MissedEvents {

    private final List<AuthId> identities;
    private final AclRules acls;
    private final EventPolicy policy;
    private final Connection client;
    private final WireOutput out;
    private final Set<Path> persistent;
    private final Set<Path> recursive;
    private final int recursiveBytesMax;
    private final Set<Path> eventPaths = new HashSet<>();
    private final Set<Path> childEventPaths = new HashSet<>();

    MissedEvents(Request request, SetWatches set, AclRules acls, EventPolicy policy, WireOutput out) {
        this.identities = request.identities();
        this.client = request.connection();
        this.acls = acls;
        this.policy = policy;
        this.out = out;
        this.persistent = new HashSet<>(set.persistent());
        this.recursive = new HashSet<>(set.recursive());
        this.recursiveBytesMax = recursive.stream().mapToInt(Path::length).max().orElse(0);
    }

    /** Writes the events for the changes after the zxid {@code since}. Returns the number of changes examined. */
    int replay(RecentChanges changes, long since) {
        return changes.forEachWatched(persistent, recursive, since, this::replay);
    }

    private void replay(Change change) {
        Path watched = persistent.contains(change.path()) ? change.path() : recursiveWatchOf(change.path());
        if (watched != null && mayRead(change.acl()) && policy.check(client, change.type(), change.path(), watched)) {
            Replies.event(out, change.type(), change.path(), change.zxid());
            eventPaths.add(change.path());
            if (change.type() == WatchEventType.NODE_DELETED) {
                // A deletion triggers a child watch too, even if the znode exists again.
                childEventPaths.add(change.path());
            }
        }
        if (change.parent() != null
                && persistent.contains(change.parent())
                && mayRead(change.parentAcl())
                && policy.check(client, WatchEventType.NODE_CHILDREN_CHANGED, change.parent(), change.parent())) {
            Replies.event(out, WatchEventType.NODE_CHILDREN_CHANGED, change.parent(), change.zxid());
            childEventPaths.add(change.parent());
        }
    }

    /** Returns the deepest watched path at or above this one, or null. */
    private Path recursiveWatchOf(Path path) {
        if (recursive.isEmpty()) {
            return null;
        }
        // Each ancestor requires a copy, so skip the ancestors that are longer than every watched path.
        Path longest = path.length() <= recursiveBytesMax
                ? path
                : Path.ofUtf8(Arrays.copyOf(path.utf8(), recursiveBytesMax + 1)).parent();
        for (Path at = longest; at != null; at = at.parent()) {
            if (recursive.contains(at)) {
                return at;
            } else if (at.isRoot()) {
                return null;
            }
        }
        return null;
    }

    private boolean mayRead(List<Acl> acl) {
        return acls.allows(acl, Acl.READ, identities);
    }

    /** Returns true if an event for a change or the deletion of this znode was replayed. */
    boolean hasReplayedEvent(Path path) {
        return eventPaths.contains(path);
    }

    /** Returns true if an event that triggers a child watch on this znode was replayed. */
    boolean hasReplayedChildEvent(Path path) {
        return childEventPaths.contains(path);
    }
}
