package io.paddock.server.txn;

import io.paddock.common.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks how many ephemerals each session will own when all proposals are applied, and how long their paths are. A total is computed when
 * it is first needed and then kept up to date, because computing it visits every ephemeral of the session. Owned by the replica thread.
 */
final class SessionEphemerals {

    private static final int LENGTH_BYTES = 4;

    /** @param pathBytes the size of the paths in the session's closeSession transaction */
    record Total(int count, long pathBytes) {
        private Total plus(int sign, Path path) {
            return new Total(count + sign, pathBytes + sign * bytesOf(path));
        }
    }

    /** @param before null if the total was unknown */
    private record Undo(long session, Total before) {}

    private final ProposedTree proposed;
    private final Map<Long, Total> totals = new HashMap<>();
    private final List<Undo> undo = new ArrayList<>();

    SessionEphemerals(ProposedTree proposed) {
        this.proposed = proposed;
    }

    Total of(long session) {
        Total total = totals.get(session);
        if (total == null) {
            List<Path> paths = proposed.ephemeralsOf(session);
            total = new Total(
                    paths.size(),
                    paths.stream().mapToLong(SessionEphemerals::bytesOf).sum());
            set(session, total);
        }
        return total;
    }

    /** Counts a new ephemeral, and returns the new total. Call before adding the znode to the proposed tree. */
    Total add(long session, Path path) {
        Total total = of(session).plus(1, path);
        set(session, total);
        return total;
    }

    void remove(long session, Path path) {
        Total known = totals.get(session);
        if (known == null) {
            undo.add(new Undo(session, null)); // An undo must discard any total computed after this removal.
        } else {
            set(session, known.plus(-1, path));
        }
    }

    /** Stores a total. A newly computed total survives an undo, unless the request had already changed that session's ephemerals. */
    private void set(long session, Total total) {
        Total before = totals.put(session, total);
        if (before != null) {
            undo.add(new Undo(session, before));
        }
    }

    /** Called when the session is closing. */
    void forget(long session) {
        totals.remove(session);
    }

    /** Reverts every change since the last {@link #seal}. */
    void undo() {
        for (int i = undo.size() - 1; i >= 0; i--) {
            Undo step = undo.get(i);
            totals.compute(step.session, (session, now) -> step.before);
        }
        undo.clear();
    }

    /** Makes the changes of the current request permanent, so that {@link #undo()} no longer reverts them. */
    void seal() {
        undo.clear();
    }

    /** Returns the size of a path in a closeSession transaction. */
    static long bytesOf(Path path) {
        return (long) LENGTH_BYTES + path.length();
    }
}
