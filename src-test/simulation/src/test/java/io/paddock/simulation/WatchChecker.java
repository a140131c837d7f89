package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.simulation.CommittedHistory.Change;
import io.paddock.simulation.CommittedHistory.Event;
import io.paddock.simulation.CommittedHistory.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The watches of one session. Derives from the committed history exactly which events the client must receive, and checks their
 * order (C6), their number (C7) and the permission to read them (A3).
 */
final class WatchChecker {

    /** Of an event that setWatches sends for a one-shot watch. */
    private static final long NO_ZXID = -1;

    private final Object client;
    private final Workload workload;
    private final CommittedHistory history;
    private final Set<Path> data = new TreeSet<>();
    private final Set<Path> exist = new TreeSet<>();
    private final Set<Path> child = new TreeSet<>();
    private final Set<Path> persistent = new TreeSet<>();
    private final Set<Path> recursive = new TreeSet<>();

    /** The transactions up to this zxid have been matched with the watches. */
    private long matchedZxid;
    /** The events of the transaction {@link #matchedZxid} that have not arrived yet. */
    private final List<Change> due = new ArrayList<>();
    /** The events of setWatches that this connection may not read yet. */
    private final List<Change> withheld = new ArrayList<>();
    /** The withheld events that an auth packet has made readable, until they arrive. */
    private final List<Event> released = new ArrayList<>();
    /** The identities that the server surely uses for the events after {@link #matchedZxid}. It may also use credentials that are in flight. */
    private Caller confirmed;
    /** The events that arrived while setWatches is unanswered; otherwise null. */
    private List<Event> replayed;

    WatchChecker(Object client, Workload workload) {
        this.client = client;
        this.workload = workload;
        this.history = workload.committed();
    }

    /**
     * The first request of a new connection, or null if the session has no watches.
     *
     * @param replay whether to ask for the events that persistent watches have missed, as Paddock's client does
     */
    SetWatches onReconnect(boolean replay, Caller caller) {
        confirmed = caller;
        withheld.clear();
        released.clear();
        if (!due.isEmpty()) { // The connection ended between two events of one transaction.
            matchedZxid--;
            due.clear();
        }
        if (List.of(data, exist, child, persistent, recursive).stream().allMatch(Set::isEmpty)) {
            replayed = null;
            return null;
        }
        replayed = new ArrayList<>();
        return new SetWatches(
                OpCode.SET_WATCHES2,
                matchedZxid,
                List.copyOf(data),
                List.copyOf(exist),
                List.copyOf(child),
                List.copyOf(persistent),
                List.copyOf(recursive),
                replay ? matchedZxid : -1);
    }

    boolean awaitsSetWatches() {
        return replayed != null;
    }

    /** The caller has all credentials that the client has sent on this connection. */
    void onEvent(Event event, Caller caller) {
        if (event.zxid() == NO_ZXID && released.remove(event)) {
            workload.reached(RarePath.EVENT_AFTER_AUTHENTICATION);
            return;
        } else if (replayed != null) {
            replayed.add(event);
            return;
        }
        if (event.zxid() > matchedZxid) {
            requireAllUpTo(event.zxid() - 1, "C7", "receives " + event);
            history.changes(matchedZxid, event.zxid()).forEach(this::addDue);
            matchedZxid = event.zxid();
        }
        List<Change> candidates =
                due.stream().filter(change -> change.event().equals(event)).toList();
        if (candidates.isEmpty()) {
            throw new Broken("C7", client + " receives " + event + " twice, or without a watch or a change for it");
        }
        Change change = Stream.of(confirmed, caller)
                .flatMap(reader -> candidates.stream().filter(each -> reader.has(Acl.READ, each.acl())))
                .findFirst()
                .orElseThrow(() -> leak(event, caller));
        due.remove(change);
        consume(event);
    }

    private Broken leak(Event event, Caller caller) {
        return new Broken(
                "A3", client + " is " + caller + " and receives " + event + " without the permission to read");
    }

    /** Adds the changes of one transaction that trigger a watch. A one-shot watch is used up by the first, even if the client may not read it. */
    private void addDue(List<Change> changes) {
        Set<Path> usedData = new TreeSet<>();
        Set<Path> usedChild = new TreeSet<>();
        for (Change change : changes) {
            Event event = change.event();
            Path path = event.path();
            boolean ofData = triggersData(event) && (data.contains(path) || exist.contains(path)) && usedData.add(path);
            boolean ofChild = triggersChild(event) && child.contains(path) && usedChild.add(path);
            if (ofData || ofChild || isWatchedPersistently(event)) {
                due.add(change);
            }
        }
    }

    /** Every event up to that zxid must have arrived, unless an ACL hides it. */
    void requireAllUpTo(long zxid, String property, String occasion) {
        if (!released.isEmpty()) {
            throw new Broken(
                    "C7", client + " has authenticated and " + occasion + ", but has not received " + released);
        }
        if (matchedZxid <= zxid) {
            requireHidden(property, occasion);
        }
        for (List<Change> changes : history.changes(matchedZxid, zxid)) {
            addDue(changes);
            requireHidden(property, occasion);
        }
        matchedZxid = Math.max(matchedZxid, zxid);
    }

    private void requireHidden(String property, String occasion) {
        for (Change change : due) {
            if (confirmed.has(Acl.READ, change.acl())) {
                throw new Broken(property, client + " " + occasion + ", but has not received " + change.event());
            }
            consume(change.event());
            workload.reached(RarePath.EVENT_HIDDEN);
        }
        due.clear();
    }

    /** An auth packet has its response. The withheld events that the client may now read must follow. */
    void onAuthenticated(Caller caller) {
        withheld.removeIf(change -> caller.has(Acl.READ, change.acl()) && released.add(change.event()));
    }

    /** Checks that the events came first, and then registers the watch of the request. */
    void onResponse(ClientRequest request, Response response, Caller caller) {
        long zxid = response.zxid();
        int err = response.err();
        requireAllUpTo(zxid, "C6", "gets the response to " + request.op() + " at " + Zxid.toHex(zxid));
        confirmed = caller;
        if (request instanceof Exists exists && exists.watch() && err != ErrorCode.NO_AUTH.code()) {
            (err == 0 ? data : exist).add(exists.path());
        } else if (request instanceof GetData get && get.watch() && err == 0) {
            data.add(get.path());
        } else if (request instanceof GetChildren get && get.watch() && err == 0) {
            child.add(get.path());
        } else if (request instanceof FilteredList list && list.watch() && err == 0) {
            child.add(list.path());
        } else if (request instanceof GetChildrenPage page && page.watch() && err == 0) {
            if (((ServerReply.ChildrenPageReply) response.body()).nextCzxid() < 0) {
                child.add(page.path());
            }
        } else if (request instanceof MultiRead multi && multi.keeperDialect()) {
            List<MultiResult> results = ((ServerReply.MultiReadReply) response.body()).results();
            for (int i = 0; i < results.size(); i++) {
                MultiResult result = results.get(i);
                onResponse(multi.ops().get(i), new Response(zxid, result.err(), result.body()), caller);
            }
        } else if (request instanceof AddWatch add) {
            (add.mode() == AddWatchMode.PERSISTENT ? persistent : recursive).add(add.path());
        } else if (request instanceof RemoveWatches remove) {
            boolean held = false;
            for (Set<Path> paths : List.of(data, exist, child, persistent, recursive)) {
                held |= paths.remove(remove.path());
            }
            if (held != (err == 0)) {
                throw new Broken("C7", client + " gets error " + err + " for " + remove + "; watched: " + held);
            }
        }
    }

    /**
     * Checks the events that came before the response to setWatches, and returns their number.
     *
     * @param complete whether the server says that it has replayed all events of the persistent watches
     */
    int onWatchesSet(long zxid, boolean complete, Caller caller) {
        long since = matchedZxid;
        List<Event> expected = new ArrayList<>();
        List<Event> hidden = new ArrayList<>();
        if (complete) {
            history.changes(since, zxid).stream()
                    .flatMap(List::stream)
                    .filter(change -> isWatchedPersistently(change.event()))
                    .forEach(change -> (caller.has(Acl.READ, change.acl()) ? expected : hidden).add(change.event()));
            expected.forEach(this::consume);
        }
        for (Change change : missedByOneShotWatches(since, zxid)) {
            consume(change.event());
            if (caller.has(Acl.READ, change.acl())) {
                expected.add(change.event());
            } else {
                hidden.add(change.event());
                withheld.add(change);
            }
        }
        List<Event> unmatched = new ArrayList<>(replayed);
        boolean allArrived = expected.stream().allMatch(unmatched::remove);
        if (allArrived && !unmatched.isEmpty() && hidden.contains(unmatched.get(0))) {
            throw leak(unmatched.get(0), caller);
        } else if (!allArrived || !unmatched.isEmpty()) {
            throw new Broken(
                    "C7",
                    client + " sets its watches of " + Zxid.toHex(since) + " again at " + Zxid.toHex(zxid)
                            + " and receives " + replayed + " instead of " + expected);
        } else if (!hidden.isEmpty()) {
            workload.reached(RarePath.EVENT_HIDDEN_AFTER_RECONNECT);
        }
        replayed = null;
        matchedZxid = zxid;
        confirmed = caller;
        return expected.size();
    }

    private List<Change> missedByOneShotWatches(long since, long zxid) {
        List<Change> missed = new ArrayList<>();
        for (Path path : data) {
            Znode znode = history.znode(path, zxid);
            if (znode == null || znode.mzxid() > since) {
                missed.add(missed(znode, WatchEventType.NODE_DATA_CHANGED, path));
            }
        }
        for (Path path : exist) {
            Znode znode = history.znode(path, zxid);
            if (znode != null) {
                missed.add(missed(znode, WatchEventType.NODE_CREATED, path));
            }
        }
        for (Path path : child) {
            Znode znode = history.znode(path, zxid);
            if (znode == null || znode.pzxid() > since) {
                missed.add(missed(znode, WatchEventType.NODE_CHILDREN_CHANGED, path));
            }
        }
        return missed;
    }

    /** Any client may learn that a znode does not exist. */
    private static Change missed(Znode znode, WatchEventType ifPresent, Path path) {
        return znode == null
                ? new Change(new Event(NO_ZXID, WatchEventType.NODE_DELETED, path), Acl.OPEN)
                : new Change(new Event(NO_ZXID, ifPresent, path), znode.acl());
    }

    private static boolean triggersData(Event event) {
        return event.type() != WatchEventType.NODE_CHILDREN_CHANGED;
    }

    private static boolean triggersChild(Event event) {
        return event.type() == WatchEventType.NODE_CHILDREN_CHANGED || event.type() == WatchEventType.NODE_DELETED;
    }

    private boolean isWatchedPersistently(Event event) {
        if (persistent.contains(event.path())) {
            return true;
        }
        if (event.type() != WatchEventType.NODE_CHILDREN_CHANGED && !recursive.isEmpty()) {
            for (Path path = event.path(); !path.isRoot(); path = path.parent()) {
                if (recursive.contains(path)) {
                    return true;
                }
            }
            return recursive.contains(Path.ROOT);
        }
        return false;
    }

    /** Removes the one-shot watches that the event triggers. */
    private void consume(Event event) {
        if (triggersData(event)) {
            data.remove(event.path());
            exist.remove(event.path());
        }
        if (triggersChild(event)) {
            child.remove(event.path());
        }
    }
}
