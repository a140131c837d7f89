package io.paddock.simulation;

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
import io.paddock.simulation.CommittedHistory.Event;
import io.paddock.simulation.CommittedHistory.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The watches of one session. Derives from the committed history exactly which events the client must receive, and checks their
 * order (C6) and their number (C7).
 */
final class WatchChecker {

    /** Of an event that setWatches sends for a one-shot watch. */
    private static final long NO_ZXID = -1;

    private final Object client;
    private final CommittedHistory history;
    private final Set<Path> data = new TreeSet<>();
    private final Set<Path> exist = new TreeSet<>();
    private final Set<Path> child = new TreeSet<>();
    private final Set<Path> persistent = new TreeSet<>();
    private final Set<Path> recursive = new TreeSet<>();

    /** The transactions up to this zxid have been matched with the watches. */
    private long matchedZxid;
    /** The events of the transaction {@link #matchedZxid} that have not arrived yet. */
    private final List<Event> due = new ArrayList<>();
    /** The events that arrived while setWatches is unanswered; otherwise null. */
    private List<Event> replayed;

    WatchChecker(Object client, CommittedHistory history) {
        this.client = client;
        this.history = history;
    }

    /**
     * The first request of a new connection, or null if the session has no watches.
     *
     * @param replay whether to ask for the events that persistent watches have missed, as Paddock's client does
     */
    SetWatches onReconnect(boolean replay) {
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

    void onEvent(Event event) {
        if (replayed != null) {
            replayed.add(event);
            return;
        }
        if (event.zxid() > matchedZxid) {
            requireAllUpTo(event.zxid() - 1, "C7", "receives " + event);
            history.events(matchedZxid, event.zxid())
                    .forEach(events -> events.stream().filter(this::isWatched).forEach(due::add));
            matchedZxid = event.zxid();
        }
        if (!due.remove(event)) {
            throw new Broken("C7", client + " receives " + event + " twice, or without a watch or a change for it");
        }
        consume(event);
        due.removeIf(other -> !isWatched(other));
    }

    /** Every event up to that zxid must have arrived. */
    void requireAllUpTo(long zxid, String property, String occasion) {
        Event missing = !due.isEmpty() && matchedZxid <= zxid ? due.get(0) : null;
        for (List<Event> events : history.events(matchedZxid, zxid)) {
            for (Event event : events) {
                if (missing == null && isWatched(event)) {
                    missing = event;
                }
            }
        }
        if (missing != null) {
            throw new Broken(property, client + " " + occasion + ", but has not received " + missing);
        }
        matchedZxid = Math.max(matchedZxid, zxid);
    }

    /** Checks that the events came first, and then registers the watch of the request. */
    void onResponse(ClientRequest request, Response response) {
        long zxid = response.zxid();
        int err = response.err();
        requireAllUpTo(zxid, "C6", "gets the response to " + request.op() + " at " + Zxid.toHex(zxid));
        if (request instanceof Exists exists && exists.watch()) {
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
                onResponse(multi.ops().get(i), new Response(zxid, result.err(), result.body()));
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
    int onWatchesSet(long zxid, boolean complete) {
        long since = matchedZxid;
        List<Event> expected = new ArrayList<>();
        if (complete) {
            history.events(since, zxid)
                    .forEach(events ->
                            events.stream().filter(this::isWatchedPersistently).forEach(expected::add));
            expected.forEach(this::consume);
        }
        int persistentEvents = expected.size();
        for (Path path : data) {
            Znode znode = history.znode(path, zxid);
            if (znode == null || znode.mzxid() > since) {
                expected.add(missed(znode, WatchEventType.NODE_DATA_CHANGED, path));
            }
        }
        for (Path path : exist) {
            if (history.znode(path, zxid) != null) {
                expected.add(new Event(NO_ZXID, WatchEventType.NODE_CREATED, path));
            }
        }
        for (Path path : child) {
            Znode znode = history.znode(path, zxid);
            if (znode == null || znode.pzxid() > since) {
                expected.add(missed(znode, WatchEventType.NODE_CHILDREN_CHANGED, path));
            }
        }
        List<Event> unmatched = new ArrayList<>(replayed);
        if (!expected.stream().allMatch(unmatched::remove) || !unmatched.isEmpty()) {
            throw new Broken(
                    "C7",
                    client + " sets its watches of " + Zxid.toHex(since) + " again at " + Zxid.toHex(zxid)
                            + " and receives " + replayed + " instead of " + expected);
        }
        expected.subList(persistentEvents, expected.size()).forEach(this::consume);
        replayed = null;
        matchedZxid = zxid;
        return expected.size();
    }

    private static Event missed(Znode znode, WatchEventType ifPresent, Path path) {
        return new Event(NO_ZXID, znode == null ? WatchEventType.NODE_DELETED : ifPresent, path);
    }

    private boolean isWatched(Event event) {
        Path path = event.path();
        boolean oneShot = switch (event.type()) {
            case NODE_CREATED, NODE_DATA_CHANGED -> data.contains(path) || exist.contains(path);
            case NODE_DELETED -> data.contains(path) || exist.contains(path) || child.contains(path);
            case NODE_CHILDREN_CHANGED -> child.contains(path);
        };
        return oneShot || isWatchedPersistently(event);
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
        if (event.type() != WatchEventType.NODE_CHILDREN_CHANGED) {
            data.remove(event.path());
            exist.remove(event.path());
        }
        if (event.type() == WatchEventType.NODE_CHILDREN_CHANGED || event.type() == WatchEventType.NODE_DELETED) {
            child.remove(event.path());
        }
    }
}
