package io.paddock.server.replica.stream;

import io.paddock.common.Path;
import io.paddock.server.txn.Change;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The latest changes of the tree, from which a client that reconnects gets the watch events that it has missed. The oldest changes are
 * evicted one page at a time. Pages store the changes as bytes, because change objects would make up most of the data that each garbage
 * collection copies.
 *
 * <p>Guarded by the tree lock.
 */
public final class RecentChanges {
    /** Enough for about a minute at 500 changes per second. */
    private static final int PAGES_MAX = 128;

    private static final long BYTES_MAX = 4 << 20;

    private final ArrayDeque<ChangePage> pages = new ArrayDeque<>();

    /** The total size of the full pages. */
    private long bytes;

    /** The pages contain all changes after this zxid. */
    private long since;

    RecentChanges(long lastZxid) {
        restart(lastZxid);
    }

    /** Discards all changes, because the tree was replaced. {@code lastZxid} is the last zxid of the new tree. */
    void restart(long lastZxid) {
        pages.clear();
        pages.add(new ChangePage());
        bytes = 0;
        since = lastZxid;
    }

    void add(List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            if (pages.getLast().isFull()) {
                startNextPage();
            }
            pages.getLast().add(changes.get(i));
        }
    }

    private void startNextPage() {
        bytes += pages.getLast().bytes();
        ChangePage free = null;
        while (pages.size() > PAGES_MAX || bytes > BYTES_MAX) {
            free = pages.remove();
            bytes -= free.bytes();
            since = free.lastZxid(); // Other changes of the same transaction may be on the next page.
            free.clear();
        }
        pages.add(free == null ? new ChangePage() : free);
    }

    /** True if all changes after the given zxid are still available. */
    public boolean reachBackTo(long zxid) {
        return zxid >= since;
    }

    /**
     * Calls the action, in order, for each change after {@code zxid} that would trigger the given watches. Occasionally the action gets
     * other changes too. All clients reconnect at once after a leader fails, so this method must not scan all changes.
     *
     * @return the number of changes that were examined
     */
    public int forEachWatched(
            Collection<Path> persistent, Collection<Path> recursive, long zxid, Consumer<Change> action) {
        int[] keys = ChangeIndex.keysOf(persistent, recursive);
        int examined = 0;
        for (ChangePage page : pages) {
            if (page.lastZxid() > zxid && keys.length > 0) {
                examined += page.forEach(keys, zxid, action);
            }
        }
        return examined;
    }

    /**
     * True if the changes that {@link #forEachWatched} would pass on exceed {@code bytesMax}. Their encoded size approximates the size of
     * the watch events. Decodes no change.
     */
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
