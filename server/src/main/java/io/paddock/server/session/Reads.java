package io.paddock.server.session;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.RecentChanges;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.watch.WatchKind;
import io.paddock.server.watch.WatchTable;
import java.util.List;

/**
 * Answers reads from the tree (client protocol, sections 3.8 and 5.7). Only behind the gate, by the owner of the watch
 * table.
 */
final class Reads {

    /** Of notifications that stand for no single change. */
    private static final long NO_ZXID = -1;

    static final int LONG_BYTES = 16 << 10;
    private static final int LONG_CHILDREN = 512;

    private final Tree tree;
    private final AclRules acls;
    private final NodeReads nodes;
    private final Authenticator authenticator;
    private final WatchTable<Connection> watches;
    private final RecentChanges recent;

    /** Znodes, watches and changes that were walked over and may not show in a reply. */
    private long steps;

    Reads(
            Tree tree,
            AclRules acls,
            Authenticator authenticator,
            WatchTable<Connection> watches,
            RecentChanges recent,
            NodeReads nodes) {
        this.tree = tree;
        this.acls = acls;
        this.nodes = nodes;
        this.authenticator = authenticator;
        this.watches = watches;
        this.recent = recent;
    }

    /** Writes the body of the reply, unless it answers an error. Null: the reply would be longer than any may be. */
    ErrorCode serve(Pending asker, WireOutput out) {
        ClientRequest request = asker.body;
        if (!NodeReads.answers(request)) {
            return watchRequest(asker, request, out);
        } else if (request instanceof GetEphemerals) {
            steps += tree.ephemeralCountOf(asker.connection.sessionId);
        }
        ErrorCode err = nodes.serveLeavingOut(asker, out);
        watchAfter(asker, err);
        return err;
    }

    /** Sets the watch of one of the {@link NodeReads} that has ended so, if it asks for one. Needs no tree. */
    void watchAfter(Pending asker, ErrorCode err) {
        WatchKind kind = NodeReads.watchAfter(asker.body, err);
        if (kind != null) {
            watches.add(asker.body.path(), asker.connection, kind);
        }
    }

    /** Whether the reply, with its events, may be longer than a socket takes at once. */
    boolean mayBeLong(Pending asker) {
        ClientRequest request = asker.verdict == null ? asker.body : null;
        if (!(request instanceof GetData || request instanceof GetChildren || request instanceof GetChildren2)) {
            return request instanceof MultiRead || (request instanceof SetWatches set && hasMissedMuch(asker, set));
        }
        int node = tree.find(request.path());
        return node != Tree.NONE
                && (request instanceof GetData
                        ? tree.dataLength(node) > LONG_BYTES
                        : tree.childCount(node) > LONG_CHILDREN);
    }

    private boolean hasMissedMuch(Pending asker, SetWatches set) {
        if (!asker.missedMuch && isAllKnown(set)) {
            steps += set.persistent().size() + set.recursive().size();
            asker.missedMuch =
                    recent.areWatchedLongerThan(LONG_BYTES, set.persistent(), set.recursive(), set.changesSince());
        }
        return asker.missedMuch;
    }

    /** Whether it asks what its lasting watches have missed, and can be told. A zxid beyond the tree is from before the data were set back. */
    private boolean isAllKnown(SetWatches set) {
        return set.changesSince() >= 0
                && set.changesSince() <= tree.lastZxid()
                && recent.reachBackTo(set.changesSince());
    }

    /** It takes as long as a long reply. */
    static boolean setsManyWatches(Pending asker) {
        return asker.frameBytes > LONG_BYTES && asker.body instanceof SetWatches;
    }

    /** Data that belongs into the reply which was served last, and is not written there; null for none. */
    Outbox.Insert takeLeftOut() {
        return nodes.takeLeftOut();
    }

    /** Since the last call. */
    long takeSteps() {
        long taken = steps;
        steps = 0;
        return taken;
    }

    private ErrorCode watchRequest(Pending asker, ClientRequest request, WireOutput out) {
        if (request instanceof AddWatch add) {
            boolean recursive = add.mode() == AddWatchMode.PERSISTENT_RECURSIVE;
            watches.add(add.path(), asker.connection, recursive ? WatchKind.RECURSIVE : WatchKind.PERSISTENT);
            out.int32(0);
            return ErrorCode.OK;
        } else if (request instanceof CheckWatches check) {
            boolean found = watches.holds(check.path(), asker.connection, check.type());
            return found ? ErrorCode.OK : ErrorCode.NO_WATCHER;
        } else if (request instanceof RemoveWatches remove) {
            boolean found = watches.remove(remove.path(), asker.connection, remove.type());
            return found ? ErrorCode.OK : ErrorCode.NO_WATCHER;
        } else if (request instanceof SetWatches set) {
            throw new IllegalStateException("setWatches has replies of its own: " + set.op());
        } else if (request instanceof WhoAmI) {
            whoAmI(asker, out);
            return ErrorCode.OK;
        }
        return ErrorCode.UNIMPLEMENTED;
    }

    private void whoAmI(Pending asker, WireOutput out) {
        List<AuthId> shown = asker.identities.stream()
                .filter(identity -> authenticator.userName(identity) != null)
                .toList();
        out.vector(
                shown,
                (AuthId identity, WireOutput to) ->
                        to.string(identity.scheme()).string(authenticator.userName(identity)));
    }

    /**
     * Sends what the client missed as notifications, and sets the watches that still stand: what concerns its lasting watches in the order
     * in which it happened, if it asks for that, and the others in the order of the lists.
     *
     * @return whether its lasting watches have missed nothing now
     */
    boolean setWatches(Pending asker, SetWatches set, WireOutput out) {
        boolean complete = isAllKnown(set);
        MissedEvents missed = new MissedEvents(asker, set, acls, out);
        if (complete) {
            steps += missed.tell(recent, set.changesSince());
        }
        steps += set.data().size() + set.exist().size() + set.child().size();
        steps += set.persistent().size() + set.recursive().size();
        long since = set.relativeZxid();
        for (Path path : set.data()) {
            int node = tree.find(path);
            if (missed.tellOf(path)) {
                continue;
            } else if (node == Tree.NONE) {
                Replies.event(out, WatchEventType.NODE_DELETED, path, NO_ZXID);
            } else if (tree.mzxid(node) > since) {
                eventIfReadable(asker, node, WatchEventType.NODE_DATA_CHANGED, path, out);
            } else {
                watches.add(path, asker.connection, WatchKind.DATA);
            }
        }
        for (Path path : set.exist()) {
            int node = tree.find(path);
            if (missed.tellOf(path)) {
                continue;
            } else if (node == Tree.NONE) {
                watches.add(path, asker.connection, WatchKind.DATA);
            } else {
                eventIfReadable(asker, node, WatchEventType.NODE_CREATED, path, out);
            }
        }
        for (Path path : set.child()) {
            int node = tree.find(path);
            if (missed.tellOfChildren(path) || node == Tree.NONE && missed.tellOf(path)) {
                continue;
            } else if (node == Tree.NONE) {
                Replies.event(out, WatchEventType.NODE_DELETED, path, NO_ZXID);
            } else if (tree.pzxid(node) > since) {
                eventIfReadable(asker, node, WatchEventType.NODE_CHILDREN_CHANGED, path, out);
            } else {
                watches.add(path, asker.connection, WatchKind.CHILD);
            }
        }
        for (Path path : set.persistent()) {
            watches.add(path, asker.connection, WatchKind.PERSISTENT);
        }
        for (Path path : set.recursive()) {
            watches.add(path, asker.connection, WatchKind.RECURSIVE);
        }
        return complete;
    }

    private void eventIfReadable(Pending asker, int node, WatchEventType type, Path path, WireOutput out) {
        if (nodes.mayRead(asker, node)) {
            Replies.event(out, type, path, NO_ZXID);
            return;
        }
        if (asker.connection.withheld == null) {
            asker.connection.withheld = new WithheldEvents();
        }
        asker.connection.withheld.add(type, path, tree.acl(node));
    }

    /** Behind the reply to a login that was accepted. Needs no tree. */
    void tellWithheld(Pending login, WireOutput out) {
        Connection connection = login.connection;
        if (connection.withheld != null && !connection.withheld.tell(login.identities, acls, NO_ZXID, out)) {
            connection.withheld = null;
        }
    }
}
