package io.paddock.server.session.notify;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.policy.Grants;
import io.paddock.server.read.NodeReads;
import io.paddock.server.replica.stream.RecentChanges;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.Request;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.watch.WatchKind;
import io.paddock.server.watch.WatchTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves the requests that set, check and remove watches (client protocol, section 5.7).
 *
 * <p>After a reconnect, a client <em>restores</em> its watches with setWatches. The server then sends the events that the client has
 * missed. An event that the znode's ACL forbids is kept in {@link WithheldEvents}. A one-time watch for which the access policy gives no
 * grant (permission) is <em>parked</em>: it stays inactive in {@link ParkedWatches}. Both are checked again when the client authenticates.
 *
 * <p>Owned by the event loop.
 */
public final class WatchRequests {

    /** The zxid of an event that does not correspond to a single change. */
    private static final long NO_ZXID = -1;

    private final Tree tree;
    private final AclRules acls;
    private final ClientGrants clients;
    private final EventPolicy eventPolicy;
    private final WatchTable<Connection> watches;
    private final RecentChanges recent;
    private final WorkBudget work;
    private final ClientStateLimit limit;
    private final ErrorCode refusal;
    private final Map<Connection, WithheldEvents> withheld = new HashMap<>();
    private final Map<Connection, ParkedWatches> parked = new HashMap<>();

    /**
     * The setWatches requests whose clients are known to have missed many events. This caches {@link #hasMissedMany}, which is expensive
     * and is called repeatedly while a request waits.
     */
    private final Map<Connection, SetWatches> missedMany = new HashMap<>();

    public WatchRequests(
            Tree tree,
            AclRules acls,
            ClientGrants clients,
            EventPolicy eventPolicy,
            WatchTable<Connection> watches,
            RecentChanges recent,
            WorkBudget work,
            ClientStateLimit limit,
            ErrorCode refusal) {
        this.tree = tree;
        this.acls = acls;
        this.clients = clients;
        this.eventPolicy = eventPolicy;
        this.watches = watches;
        this.recent = recent;
        this.work = work;
        this.limit = limit;
        this.refusal = refusal;
    }

    /** Returns the error for a refused setWatches. Paddock's client would not recognize {@code BadArguments} as a refusal. */
    public ErrorCode restoreRefusal() {
        return refusal == ErrorCode.QUOTA_EXCEEDED ? refusal : ErrorCode.API_ERROR;
    }

    /**
     * Sets the watch that a read requests, if the read's result allows it. Returns that result, or an error if the watch is refused. Does
     * not need the tree lock.
     */
    public ErrorCode watchAfter(Request read, ErrorCode err) {
        return watchAfter(read.connection(), read.body(), err);
    }

    /** Sets the watches of a multiRead. A refused watch fails the whole request; the watches before it stay until they fire. */
    public ErrorCode watchAfter(Request multiRead, List<NodeReads.WatchedPart> parts) {
        for (NodeReads.WatchedPart part : parts) {
            if (watchAfter(multiRead.connection(), part.read(), part.err()) != part.err()) {
                return refusal;
            }
        }
        return ErrorCode.OK;
    }

    private ErrorCode watchAfter(Connection connection, ClientRequest read, ErrorCode err) {
        boolean exists = read instanceof Exists;
        if (!read.watch() || !(err == ErrorCode.OK || (exists && err == ErrorCode.NO_NODE))) {
            return err;
        }
        return tryAdd(
                connection, read.path(), exists || read instanceof GetData ? WatchKind.DATA : WatchKind.CHILD, err);
    }

    /**
     * Adds the watch, or returns an error if a limit forbids it. A client registers a watch only if its request succeeds, so after the
     * error neither side has the watch.
     */
    private ErrorCode tryAdd(Connection connection, Path path, WatchKind kind, ErrorCode result) {
        if (!limit.allowsWatch(connection, path)) {
            return refusal;
        }
        watches.add(path, connection, kind);
        return result;
    }

    /** Returns false if the server has no memory for these watches. The connection must then be closed. */
    public boolean allowsRestore(Connection connection, SetWatches set) {
        return limit.allowsRestore(connection, set);
    }

    /** Serves addWatch, checkWatches and removeWatches, and writes the body of the response. Does not need the tree lock. */
    public ErrorCode serve(Request request, WireOutput out) {
        ClientRequest body = request.body();
        if (body instanceof AddWatch add) {
            boolean recursive = add.mode() == AddWatchMode.PERSISTENT_RECURSIVE;
            out.int32(0);
            return tryAdd(
                    request.connection(),
                    add.path(),
                    recursive ? WatchKind.RECURSIVE : WatchKind.PERSISTENT,
                    ErrorCode.OK);
        } else if (body instanceof CheckWatches check) {
            return watches.holds(check.path(), request.connection(), check.type())
                    ? ErrorCode.OK
                    : ErrorCode.NO_WATCHER;
        } else if (body instanceof RemoveWatches remove) {
            return watches.remove(remove.path(), request.connection(), remove.type())
                    ? ErrorCode.OK
                    : ErrorCode.NO_WATCHER;
        }
        return ErrorCode.UNIMPLEMENTED;
    }

    /** Returns true if the events that this request replays make a large response. Requires the tree lock. */
    @SuppressWarnings("ReferenceEquality") // Compared by identity on purpose.
    public boolean hasMissedMany(Connection connection, SetWatches set) {
        if (missedMany.get(connection) == set) {
            return true;
        } else if (!canReplay(set)) {
            return false;
        }
        work.addSteps((long) set.persistent().size() + set.recursive().size());
        boolean many = recent.areWatchedLongerThan(
                NodeReads.LARGE_BYTES, set.persistent(), set.recursive(), set.changesSince());
        if (many) {
            missedMany.put(connection, set);
        }
        return many;
    }

    /**
     * Restores the watches of a client that has reconnected, and writes the events that it missed. If the client asks for it, the events of persistent
     * watches come first, in their original order. Requires the tree lock.
     *
     * @return true if the client's persistent watches have now received every event
     */
    public boolean restore(Request request, SetWatches set, WireOutput out) {
        Connection connection = request.connection();
        missedMany.remove(connection);
        boolean complete = canReplay(set);
        Grants grants = clients.of(request);
        MissedEvents replayed = new MissedEvents(request, set, acls, eventPolicy, out);
        if (complete) {
            work.addSteps(replayed.replay(recent, set.changesSince()));
        }
        work.addSteps(
                (long) set.data().size() + set.exist().size() + set.child().size());
        work.addSteps((long) set.persistent().size() + set.recursive().size());
        SetWatches granted = grants.isUnrestricted() ? set : parkUngranted(connection, set, grants);
        for (Path path : granted.data()) {
            int node = tree.find(path);
            if (replayed.hasReplayedEvent(path)) {
                continue;
            }
            if (node == Tree.NONE) {
                Replies.event(out, WatchEventType.NODE_DELETED, path, NO_ZXID);
            } else if (tree.mzxid(node) > set.relativeZxid()) {
                sendOrWithhold(request, node, WatchEventType.NODE_DATA_CHANGED, path, out);
            } else {
                watches.add(path, connection, WatchKind.DATA);
            }
        }
        for (Path path : granted.exist()) {
            int node = tree.find(path);
            if (replayed.hasReplayedEvent(path)) {
                continue;
            }
            if (node == Tree.NONE) {
                watches.add(path, connection, WatchKind.DATA);
            } else {
                sendOrWithhold(request, node, WatchEventType.NODE_CREATED, path, out);
            }
        }
        for (Path path : granted.child()) {
            int node = tree.find(path);
            if (replayed.hasReplayedChildEvent(path)) {
                continue;
            }
            if (node == Tree.NONE) {
                Replies.event(out, WatchEventType.NODE_DELETED, path, NO_ZXID);
            } else if (tree.pzxid(node) > set.relativeZxid()) {
                sendOrWithhold(request, node, WatchEventType.NODE_CHILDREN_CHANGED, path, out);
            } else {
                watches.add(path, connection, WatchKind.CHILD);
            }
        }
        set.persistent().forEach(path -> watches.add(path, connection, WatchKind.PERSISTENT));
        set.recursive().forEach(path -> watches.add(path, connection, WatchKind.RECURSIVE));
        if (!grants.isUnrestricted()) {
            eventPolicy.onRestored(connection, set);
        }
        return complete;
    }

    /** Parks the one-time watches that lack a grant, and returns the remaining one-time watches. */
    private SetWatches parkUngranted(Connection connection, SetWatches set, Grants grants) {
        SetWatches ungranted = ParkedWatches.select(set, grants, false);
        if (ungranted.data().isEmpty()
                && ungranted.exist().isEmpty()
                && ungranted.child().isEmpty()) {
            return set;
        }
        limit.charge(
                connection,
                parked.computeIfAbsent(connection, first -> new ParkedWatches(grants))
                        .add(ungranted));
        return ParkedWatches.select(set, grants, true);
    }

    /** Sends the events that the policy has withheld and now allows. Call between two responses. Does not need the tree lock. */
    public void releaseEvents(Connection connection) {
        eventPolicy.release(connection);
    }

    /**
     * Returns true if the connection may have a watch for which it has no grant. The result affects the zxid in responses, so it must not
     * depend on whether an event has occurred. Otherwise it would reveal changes of forbidden znodes.
     */
    public boolean mayLackGrant(Connection connection) {
        return clients.guard() != null
                && (parked.containsKey(connection)
                        || clients.subject(connection).mayHaveLostGrants());
    }

    /** Returns true if the connection has parked watches and its grants have changed. Does not need the tree lock. */
    public boolean mayResumeParked(Request request) {
        ParkedWatches waiting = parked.isEmpty() ? null : parked.get(request.connection());
        return waiting != null && !waiting.wereParkedUnder(clients.of(request));
    }

    /** Restores the parked watches again if an authentication or a reload has changed the grants. Requires the tree lock if there is a policy. */
    public void resumeParked(Request request, WireOutput out) {
        if (mayResumeParked(request)) {
            ParkedWatches waiting = parked.remove(request.connection());
            limit.charge(request.connection(), -waiting.heapBytes());
            waiting.requests().forEach(set -> restore(request, set, out));
        }
    }

    /** Writes the withheld events that the client may read after this successful authentication. Needs the tree only for parked watches. */
    public void onAuthenticated(Request authentication, WireOutput out) {
        resumeParked(authentication, out);
        WithheldEvents events = withheld.get(authentication.connection());
        if (events != null
                && !events.writeReadable(authentication.identities(), acls, clients.of(authentication), NO_ZXID, out)) {
            withheld.remove(authentication.connection());
            limit.charge(authentication.connection(), -events.heapBytes());
        }
    }

    public void onDisconnected(Connection connection) {
        withheld.remove(connection);
        parked.remove(connection);
        eventPolicy.onDisconnected(connection);
        missedMany.remove(connection);
    }

    /**
     * Returns true if all changes that the client missed are still available. Returns false if the client's zxid is ahead of the tree,
     * which happens after the ensemble was restored from a backup.
     */
    private boolean canReplay(SetWatches set) {
        return set.changesSince() >= 0
                && set.changesSince() <= tree.lastZxid()
                && recent.reachBackTo(set.changesSince());
    }

    private void sendOrWithhold(Request request, int node, WatchEventType type, Path path, WireOutput out) {
        List<Acl> acl = tree.acl(node);
        if (acls.allows(acl, Acl.READ, request.identities())) {
            Replies.event(out, type, path, NO_ZXID);
        } else {
            WithheldEvents events = withheld.computeIfAbsent(request.connection(), first -> new WithheldEvents());
            long before = events.heapBytes();
            events.add(type, path, acl);
            limit.charge(request.connection(), events.heapBytes() - before);
        }
    }
}
