package io.paddock.server.zab.peer;

import io.paddock.server.zab.wire.Proposal;
import java.util.List;

/**
 * The committed transactions that a learner is missing. Used if the learner's history is a prefix of this server's history, but is too old
 * to be completed from memory. Immutable.
 *
 * @param logged the older transactions, which this server has written to disk; at least one span, oldest first
 * @param newer the remaining transactions, which follow the last span
 */
public record MissingTxnRange(List<Span> logged, List<Proposal> newer) {

    /** A range of transactions within one epoch, including both ends. */
    public record Span(long first, long last) {}

    /** Returns the zxid of the last transaction. */
    public long end() {
        return newer.isEmpty()
                ? logged.get(logged.size() - 1).last()
                : newer.get(newer.size() - 1).zxid();
    }

    /** Returns the number of transactions. */
    public long count() {
        long count = newer.size();
        for (Span span : logged) {
            count += span.last() - span.first() + 1;
        }
        return count;
    }
}
