package io.paddock.server.watch;

import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WatchType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Who watches what (client protocol, section 5). Owned by one event loop, whose connections are the watchers; a watcher is
 * any object that is equal to itself alone while it watches.
 *
 * <p>A watch belongs to a pair of a path and a watcher; the {@link WatchKind kinds} that the pair holds are bits. Paths are
 * compared byte by byte and are not interpreted, except that the ancestors of the path of an event are asked for recursive
 * watches. Whether a node exists, and whether the watcher may read it, is the caller's business: a standard watch is used
 * up by its event also when the caller tells the watcher nothing.
 *
 * <p>Adding and removing take constant time on average, firing takes time in proportion to the watches that it fires, and
 * forgetting a watcher takes time in proportion to its watches. Iteration follows the numbers of watchers and paths, so
 * equal histories give equal orders.
 *
 * @param <W> what stands for a connection; {@code equals} and {@code hashCode} must not change
 */
public final class WatchTable<W> {

    /** Tables with room for so many paths are made anew when less than this part of it is used. */
    private static final int SHRINKS_FROM_PATHS = 4_096;

    private static final int SHRINKS_AT_PART = 32;

    /**
     * A path's slot in the index, its place, and its head in the links of each kind, all just after they have grown. The estimate uses this bound
     * instead of the arrays' lengths, so that no single watch makes it jump.
     */
    private static final int PATH_BYTES = 36;

    /** A pair in the hash tables of both directions. */
    private static final int PAIR_BYTES = 12;

    private final long hashSeed;
    private PathNumbers paths;
    private Watchers<W> watchers;
    /** The pairs: rows are watchers, links are paths. */
    private Links byWatcher;
    /** The same pairs. */
    private WatchersByPath byPath;

    private int dataPairs;
    private int childPairs;
    private int recursivePairs;

    /** No longer path has a recursive watch. Each ancestor is hashed from its first byte, so those of a deep path must not all be asked. */
    private int recursiveBytesMax;

    /** The watchers to tell of the event that is being fired; empty in between. */
    private final List<W> told = new ArrayList<>();

    private final Links.Visitor tell = (w, kinds) -> tell(w);
    private boolean firing;

    /** The watchers of the event's own path that have not been notified yet. They come first. */
    private int directWatchersLeft;

    /**
     * @param hashSeed anything that clients cannot guess
     */
    public WatchTable(long hashSeed) {
        this.hashSeed = hashSeed;
        clear();
    }

    /** Removes all watches of everybody, in constant time. */
    public void clear() {
        paths = new PathNumbers(hashSeed);
        watchers = new Watchers<>();
        byWatcher = new Links();
        byPath = new WatchersByPath();
        dataPairs = 0;
        childPairs = 0;
        recursivePairs = 0;
    }

    /** Adds a watch; nothing changes if the pair holds one of this kind. */
    public void add(Path path, W watcher, WatchKind kind) {
        if (kind == WatchKind.RECURSIVE) {
            recursiveBytesMax = Math.max(recursivePairs == 0 ? 0 : recursiveBytesMax, path.length());
        }
        int p = paths.intern(path);
        int w = watchers.intern(watcher);
        int before = byWatcher.get(w, p);
        set(p, w, before, before | kind.bit());
    }

    /** True if the watcher holds a watch of this type on exactly this path. */
    public boolean holds(Path path, W watcher, WatchType type) {
        int p = find(path);
        int w = watchers.find(watcher);
        return p >= 0 && w >= 0 && (byWatcher.get(w, p) & WatchKind.bitsOf(type)) != 0;
    }

    /** Removes the watches of this type that the watcher holds on exactly this path; false if there was none. */
    public boolean remove(Path path, W watcher, WatchType type) {
        int p = find(path);
        int w = watchers.find(watcher);
        if (p < 0 || w < 0) {
            return false;
        }
        int before = byWatcher.get(w, p);
        int removed = before & WatchKind.bitsOf(type);
        if (removed == 0) {
            return false;
        }
        set(p, w, before, before & ~removed);
        shrinkIfEmptied();
        return true;
    }

    /** Removes all watches of a watcher, whose connection has ended. */
    public void removeAll(W watcher) {
        int w = watchers.find(watcher);
        if (w < 0) {
            return;
        }
        byWatcher.forEach(w, (p, kinds) -> {
            byPath.change(p, w, kinds, 0);
            count(kinds, -1);
            releaseIfUnwatched(p);
        });
        byWatcher.clear(w);
        watchers.release(w);
        shrinkIfEmptied();
    }

    /**
     * Fires one event of one node (section 5.3), both registries for a deletion: uses up the standard watches that it
     * concerns, then shows every watcher with a matching watch once. The table may be changed meanwhile, but no other
     * event may be fired from within.
     *
     * @return how many watchers were shown
     */
    public int fire(WatchEventType type, Path path, Consumer<? super W> notify) {
        assert !firing : "A watch event was fired while another one is being delivered";
        if (paths.size() == 0) {
            return 0;
        }
        switch (type) {
            case NODE_CREATED, NODE_DATA_CHANGED -> {
                collect(path, WatchKind.DATA_REGISTRY);
                collectRecursive(path);
            }
            case NODE_DELETED -> {
                collect(path, WatchKind.ALL_BITS);
                collectRecursive(path);
            }
            case NODE_CHILDREN_CHANGED -> collect(path, WatchKind.CHILD_REGISTRY);
        }
        shrinkIfEmptied();
        return deliver(notify);
    }

    /** Returns the deepest path whose watch has caused this event. Call only while {@link #fire} notifies this watcher. */
    public Path firedWatch(Path path, W watcher) {
        if (directWatchersLeft > 0) {
            return path;
        }
        int w = watchers.find(watcher);
        byte[] utf8 = path.utf8();
        for (int slash = ancestorBytesMax(path); slash > 0; slash--) {
            int p = utf8[slash] == '/' ? paths.find(utf8, slash) : -1;
            if (p >= 0 && WatchKind.RECURSIVE.isAmong(byWatcher.get(w, p))) {
                return Path.ofUtf8(Arrays.copyOf(utf8, slash));
            }
        }
        return Path.ROOT;
    }

    /**
     * False if no event of that node finds a watch. Another thread may ask that and {@link #mayFireChildren}, and nothing else: it knows of all watches that were added before a
     * volatile write of the owner that it has read.
     */
    public boolean mayFire(Path path) {
        PathNumbers watched = paths;
        byte[] utf8 = path.utf8();
        for (int slash = recursivePairs == 0 ? -1 : ancestorBytesMax(path); slash >= 0; slash--) {
            if (utf8[slash] == '/' && watched.mayHave(utf8, Math.max(slash, 1))) {
                return true;
            }
        }
        return watched.mayHave(utf8, utf8.length);
    }

    /** As {@link #mayFire}, for a change of its children: recursive watches are not told of that. */
    public boolean mayFireChildren(Path path) {
        return paths.mayHave(path.utf8(), path.length());
    }

    private int ancestorBytesMax(Path path) {
        return Math.min(path.lastSlash(), recursiveBytesMax);
    }

    /** Watches of all kinds, as the metric {@code watch_count} has them: pairs in the data plus pairs in the child registry. */
    public int watchCount() {
        return dataPairs + childPairs;
    }

    /** How many paths this watcher watches, in any way. */
    public int pathCountOf(W watcher) {
        int w = watchers.find(watcher);
        return w < 0 ? 0 : byWatcher.size(w);
    }

    /** An upper estimate of the table's heap. Takes constant time. */
    public long heapBytes() {
        return (long) PATH_BYTES * paths.limit()
                + paths.textCapacityBytes()
                + byWatcher.heapBytes()
                + byPath.heapBytes();
    }

    /** The heap that the watches of this watcher would take if they shared nothing. */
    public long heapBytesOf(W watcher) {
        int w = watchers.find(watcher);
        return w < 0 ? 0 : watchers.bytes(w);
    }

    /** The heap of one watch that shares nothing. */
    public static long heapBytesOfWatch(int pathBytes) {
        return PATH_BYTES + PAIR_BYTES + LongPaths.heapBytesOf(pathBytes);
    }

    /** Frees the memory of removed paths if they are more than a quarter. The table does this by itself only when it is almost empty. */
    public void trim() {
        if (paths.size() < paths.limit() / 4 * 3) {
            shrink();
        }
    }

    /** Some of these, so many at most: a copy. */
    public List<Path> pathsOf(W watcher, int max) {
        int w = watchers.find(watcher);
        return w < 0
                ? List.of()
                : Arrays.stream(byWatcher.numbers(w, WatchKind.ALL_BITS, max))
                        .mapToObj(paths::path)
                        .toList();
    }

    /** The data registry in numbers. Looks at each watcher until it finds such a watch. */
    public WatchSummary dataSummary() {
        long connections = IntStream.range(0, watchers.limit())
                .filter(w -> byWatcher.has(w, WatchKind.DATA_REGISTRY))
                .count();
        return new WatchSummary((int) connections, byPath.dataPaths(), dataPairs);
    }

    /** The watched paths of the data registry, for another thread. */
    public WatchedPaths captureDataPaths() {
        return paths.capture(p -> byPath.has(p, WatchKind.DATA_REGISTRY));
    }

    /** The same with who watches them. */
    public DataWatches captureData(ToLongFunction<W> sessionOf) {
        Map<Long, int[]> bySession = new LinkedHashMap<>();
        for (int w = 0; w < watchers.limit(); w++) {
            int[] watched = byWatcher.numbers(w, WatchKind.DATA_REGISTRY, Integer.MAX_VALUE);
            if (watched.length > 0) {
                bySession.put(sessionOf.applyAsLong(watchers.watcher(w)), watched);
            }
        }
        return new DataWatches(captureDataPaths(), bySession);
    }

    private void collect(Path path, int matching) {
        watchers.beginEvent();
        directWatchersLeft = 0;
        int p = find(path);
        if (p < 0) {
            return;
        }
        for (WatchKind kind : WatchKind.ALL) {
            if (kind.isAmong(matching & WatchKind.STANDARD)) {
                useUp(p, kind);
            } else if (kind.isAmong(matching)) {
                byPath.forEach(p, kind, tell);
            }
        }
        directWatchersLeft = told.size();
        releaseIfUnwatched(p);
    }

    /** The row goes as a whole: to take its links out one by one would move the others each time. */
    private void useUp(int p, WatchKind kind) {
        byPath.forEach(p, kind, (w, bit) -> {
            tell(w);
            int before = byWatcher.get(w, p);
            setOfWatcher(p, w, before, before & ~bit);
        });
        byPath.clear(p, kind);
    }

    /** Collects the recursive watches above; those on the path itself have been found with the others. */
    private void collectRecursive(Path path) {
        if (recursivePairs == 0) {
            return;
        }
        byte[] utf8 = path.utf8();
        for (int slash = ancestorBytesMax(path); slash > 0; slash--) {
            if (utf8[slash] == '/') {
                collectRecursive(paths.find(utf8, slash));
            }
        }
        if (!path.isRoot()) {
            collectRecursive(find(Path.ROOT));
        }
    }

    private void collectRecursive(int p) {
        if (p >= 0) {
            byPath.forEach(p, WatchKind.RECURSIVE, tell);
        }
    }

    private void tell(int w) {
        if (watchers.isFirstTime(w)) {
            told.add(watchers.watcher(w));
        }
    }

    private int deliver(Consumer<? super W> notify) {
        int count = told.size();
        if (count > 0) {
            firing = true;
            try {
                for (int i = 0; i < count; i++) {
                    notify.accept(told.get(i));
                    directWatchersLeft--;
                }
            } finally {
                firing = false;
                told.clear();
            }
        }
        return count;
    }

    private void set(int p, int w, int before, int after) {
        if (before == after) {
            return;
        }
        byPath.change(p, w, before, after);
        setOfWatcher(p, w, before, after);
        if (after == 0) {
            releaseIfUnwatched(p);
        }
    }

    private void setOfWatcher(int p, int w, int before, int after) {
        byWatcher.put(w, p, after);
        if (before == 0 || after == 0) {
            long bytes = heapBytesOfWatch(paths.length(p));
            watchers.addBytes(w, after == 0 ? -bytes : bytes);
        }
        count(after, 1); // First: another thread must not find no recursive watch while one stays.
        count(before, -1);
        if (byWatcher.isEmpty(w)) {
            watchers.release(w);
        }
    }

    private void releaseIfUnwatched(int p) {
        if (!byPath.has(p, WatchKind.ALL_BITS)) {
            paths.release(p);
        }
    }

    /** Takes a small part of the time that it took to remove the others. */
    private void shrinkIfEmptied() {
        if (paths.limit() >= SHRINKS_FROM_PATHS && watchCount() < paths.limit() / SHRINKS_AT_PART) {
            shrink();
        }
    }

    private void shrink() {
        int[] former = paths.renumber();
        Links formerByWatcher = byWatcher;
        byWatcher = new Links();
        byPath = new WatchersByPath();
        IntStream.range(0, watchers.limit())
                .forEach(w -> formerByWatcher.forEach(w, (formerNumber, kinds) -> {
                    int p = Arrays.binarySearch(former, formerNumber);
                    byWatcher.put(w, p, kinds);
                    byPath.change(p, w, 0, kinds);
                }));
    }

    /** Paths that it keeps room for. */
    int pathCapacity() {
        return paths.limit();
    }

    private void count(int kinds, int sign) {
        dataPairs += (kinds & WatchKind.DATA_REGISTRY) != 0 ? sign : 0;
        childPairs += (kinds & WatchKind.CHILD_REGISTRY) != 0 ? sign : 0;
        recursivePairs += (kinds & WatchKind.RECURSIVE.bit()) != 0 ? sign : 0;
    }

    private int find(Path path) {
        return paths.find(path.utf8(), path.length());
    }
}
