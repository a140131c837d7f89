package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes a lock reentrant: all acquisitions of one thread share one {@link Claim} on the underlying lock. That lock is released when the
 * thread has released all its acquisitions.
 *
 * <p>Thread-safe. The monitor guards {@link #holds} and the changes to each hold's entries.
 */
public final class ReentrantClaims implements Claim.Source {

    private final Client client;
    private final Claim.Source lock;
    private final Map<Thread, Hold> holds = new HashMap<>();

    /** A thread's claim on the lock, and the acquisitions that have not been released yet. */
    private record Hold(Thread owner, Claim claim, Set<Entry> entries) {}

    public ReentrantClaims(Client client, Claim.Source lock) {
        this.client = client;
        this.lock = lock;
    }

    @Override
    public Claim start(Claim.Request request) {
        Thread owner = request.owner();
        if (owner == null) {
            return lock.start(request);
        }
        Entry entry;
        boolean first;
        synchronized (this) {
            Hold hold = holds.get(owner);
            // A claim that was never granted belongs to a failed acquisition that another thread is still cleaning up.
            first = hold == null || !hold.claim().wasGranted();
            if (first) {
                hold = new Hold(owner, lock.start(request), ConcurrentHashMap.newKeySet());
                holds.put(owner, hold);
            }
            entry = new Entry(hold, first);
            hold.entries().add(entry);
        }
        entry.start();
        return entry;
    }

    @Override
    public CompletableFuture<List<NodeData>> holders() {
        return lock.holders();
    }

    /** Removes the entry. Returns true if the hold has no entries left. */
    private synchronized boolean remove(Entry entry) {
        Hold hold = entry.hold;
        hold.entries().remove(entry);
        if (!hold.entries().isEmpty()) {
            return false;
        }
        holds.remove(hold.owner(), hold);
        return true;
    }

    /** One acquisition by a thread. It shares the underlying claim with the thread's other acquisitions. */
    private final class Entry extends Claim {

        private final Hold hold;
        private final boolean first;

        Entry(Hold hold, boolean first) {
            super(ReentrantClaims.this.client);
            this.hold = hold;
            this.first = first;
        }

        void start() {
            Claim shared = hold.claim();
            if (first) {
                // One callback serves all entries. A callback for each would accumulate for as long as the thread holds
                // the lock.
                then(shared.lost(), reason -> List.copyOf(hold.entries()).forEach(entry -> entry.fail(reason)));
            }
            if (shared.lost().isDone()) {
                fail(shared.lost().join());
            } else {
                then(shared.granted(), done -> grant());
            }
        }

        @Override
        public boolean isReentry() {
            return !first;
        }

        @Override
        public List<Long> tokens() {
            return hold.claim().tokens();
        }

        @Override
        boolean isInSession() {
            return hold.claim().isInSession();
        }

        @Override
        CompletableFuture<Void> release() {
            return remove(this) ? hold.claim().leave() : CompletableFuture.completedFuture(null);
        }
    }
}
