package io.paddock.server.watch;

/**
 * The watchers of each path, stored separately for each watch kind. So an event visits only the watchers that it
 * triggers, however many watches of other kinds the path has. Paths and watchers are identified by numbers. Owned by
 * its {@link WatchTable}.
 */
final class WatchersByPath {

    private final Links data = new Links();
    private final Links child = new Links();
    private final Links persistent = new Links();
    private final Links recursive = new Links();

    private int dataPaths;

    /** Returns the number of paths that have a data, persistent or recursive watch. */
    int dataPaths() {
        return dataPaths;
    }

    /** Changes the watch kinds that the watcher has on the path. {@code before} and {@code after} are bit masks of kinds. */
    void change(int path, int watcher, int before, int after) {
        dataPaths -= dataCount(path);
        for (WatchKind kind : WatchKind.ALL) {
            if (kind.isAmong(before ^ after)) {
                of(kind).put(path, watcher, after & kind.bit());
            }
        }
        dataPaths += dataCount(path);
    }

    /** Returns true if the path has a watch of any of these kinds. */
    boolean has(int path, int kinds) {
        for (WatchKind kind : WatchKind.ALL) {
            if (kind.isAmong(kinds) && !of(kind).isEmpty(path)) {
                return true;
            }
        }
        return false;
    }

    /** Visits the watchers that have this kind of watch on the path. The visitor must not change the watchers of this path. */
    void forEach(int path, WatchKind kind, Links.Visitor visitor) {
        of(kind).forEach(path, visitor);
    }

    void clear(int path, WatchKind kind) {
        dataPaths -= dataCount(path);
        of(kind).clear(path);
        dataPaths += dataCount(path);
    }

    long heapBytes() {
        return data.heapBytes() + child.heapBytes() + persistent.heapBytes() + recursive.heapBytes();
    }

    private int dataCount(int path) {
        return has(path, WatchKind.DATA_REGISTRY) ? 1 : 0;
    }

    private Links of(WatchKind kind) {
        return switch (kind) {
            case DATA -> data;
            case CHILD -> child;
            case PERSISTENT -> persistent;
            case RECURSIVE -> recursive;
        };
    }
}
