package io.paddock.server.replica.stream;

import io.paddock.common.Path;
import io.paddock.server.txn.Change;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The latest changes of the tree, from which a client that reconnects gets the watch events that it has missed. The
 * oldest changes are evicted one page at a time. Pages store the changes as bytes, because as objects they would be
 * most of what each garbage collection copies.
 *
 * <p>Guarded by the tree lock.
 */
public final class RecentChanges {
    /** A minute at 500 changes a second. */
    private static final int PAGES_MAX = 128;

    private static final long BYTES_MAX = 4 << 20;

    private final ArrayDeque<ChangePage> pages = new ArrayDeque<>();

    /** Of the full pages. */
    private long bytes;

    /** Everything that came behind this zxid is here. */
    private long since;

    RecentChanges(long lastZxid) {
        restart(lastZxid);
    }

    /** The tree is another one, which has come so far. */
    void restart(long lastZxid) {
        pages.clear();
        pages.add(new ChangePage());
        bytes = 0;
        since = lastZxid;
    }

    void add(List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            if (pages.getLast().isFull()) {
                turnPage();
            }
            pages.getLast().add(changes.get(i));
        }
    }

    private void turnPage() {
        bytes += pages.getLast().bytes();
        ChangePage free = null;
        while (pages.size() > PAGES_MAX || bytes > BYTES_MAX) {
            free = pages.remove();
            bytes -= free.bytes();
            since = free.lastZxid(); // Others of the same transaction may be on the next page.
            free.clear();
        }
        pages.add(free == null ? new ChangePage() : free);
    }

    /** Whether all changes behind that zxid are here. */
    public boolean reachBackTo(long zxid) {
        return zxid >= since;
    }

    /**
     * Passes on, in order, the changes after that zxid that would fire such watches, and seldom others. When a leader is lost all clients ask at once, so none may go through everything.
     *
     * @return how many changes it has looked at
     */
    public int forEachWatched(
            Collection<Path> persistent, Collection<Path> recursive, long zxid, Consumer<Change> action) {
        int[] keys = ChangeIndex.keysOf(persistent, recursive);
        int lookedAt = 0;
        for (ChangePage page : pages) {
            if (page.lastZxid() > zxid && keys.length > 0) {
                lookedAt += page.forEach(keys, zxid, action);
            }
        }
        return lookedAt;
    }

    /** Whether what {@link #forEachWatched} shows has more than so many bytes, which are about those of its events. Decodes none of it. */
    public boolean areWatchedLongerThan(
            int bytesMax, Collection<Path> persistent, Collection<Path> recursive, long zxid) {
        int[] keys = ChangeIndex.keysOf(persistent, recursive);
        long watchedBytes = 0;
        for (ChangePage page : pages) {
            if (page.lastZxid() > zxid && keys.length > 0 && watchedBytes <= bytesMax) {
                watchedBytes += page.bytesUnder(keys, zxid);
            }
        }
        return watchedBytes > bytesMax;
    }
}
