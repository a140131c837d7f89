package io.paddock.server.zab.peer;

import io.paddock.server.zab.wire.Proposal;
import java.util.List;

/**
 * What a learner lacks whose history is a prefix of ours, and ends before what is kept in memory. All of it is committed. Immutable.
 *
 * @param logged its beginning, which this peer has had on disk; at least one span, the oldest first
 * @param newer the rest, which follows the last span
 */
public record Lack(List<Span> logged, List<Proposal> newer) {

    /** Transactions of one epoch, both ends included. */
    public record Span(long first, long last) {}

    /** The zxid of the last transaction. */
    public long end() {
        return newer.isEmpty()
                ? logged.get(logged.size() - 1).last()
                : newer.get(newer.size() - 1).zxid();
    }

    /** How many transactions. */
    public long count() {
        long count = newer.size();
        for (Span span : logged) {
            count += span.last() - span.first() + 1;
        }
        return count;
    }
}
