package io.paddock.server.session.notify;

import io.paddock.common.protocol.SetWatches;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The one-time watches that a client has restored without a grant, usually because it authenticates afterwards. The server does not look at
 * their znodes until the client has the grant. So they reveal nothing, and no change triggers them. Owned by the event loop.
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

    /** Returns the one-time watches that the grants allow, or those that they do not allow. */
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
