package io.paddock.server.session.notify;

import io.paddock.common.protocol.SetWatches;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The <em>parked</em> watches of one connection. A one-time watch is parked if the client restores it after a reconnect, but has no grant
 * (permission from the access policy) for its path. This usually happens because the client authenticates afterwards.
 *
 * <p>The server does not look at the znode of a parked watch until the client has the grant. So the watch reveals nothing, and no change
 * triggers it.
 *
 * <p>Owned by the event loop.
 */
final class ParkedWatches {
    /** The heap estimate for one entry. It also covers the watch that later replaces the entry. */
    private static final int ENTRY_BYTES = 160;

    private final Grants grants;
    private final List<SetWatches> requests = new ArrayList<>();
    private long heapBytes;

    ParkedWatches(Grants grants) {
        this.grants = grants;
    }

    /** Returns the one-time watches that the grants allow if {@code allowed} is true, and otherwise the remaining one-time watches. */
    static SetWatches select(SetWatches set, Grants grants, boolean allowed) {
        return new SetWatches(
                set.op(),
                set.relativeZxid(),
                set.data().stream()
                        .filter(path -> grants.allows(Action.EVENT, path) == allowed)
                        .toList(),
                set.exist().stream()
                        .filter(path -> grants.allows(Action.EVENT, path) == allowed)
                        .toList(),
                set.child().stream()
                        .filter(path -> grants.allows(Action.LIST, path) == allowed)
                        .toList(),
                List.of(),
                List.of());
    }

    /** Adds the watches, and returns their estimated heap usage. */
    long add(SetWatches set) {
        long bytes = ENTRY_BYTES
                + Stream.of(set.data(), set.exist(), set.child())
                        .flatMap(List::stream)
                        .mapToLong(path -> (long) ENTRY_BYTES + path.length())
                        .sum();
        requests.add(set);
        heapBytes += bytes;
        return bytes;
    }

    boolean wereParkedUnder(Grants current) {
        return grants.isSameAs(current);
    }

    List<SetWatches> requests() {
        return requests;
    }

    long heapBytes() {
        return heapBytes;
    }
}
