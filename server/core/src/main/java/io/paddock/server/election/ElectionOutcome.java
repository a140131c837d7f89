package io.paddock.server.election;

import java.util.List;

/** How an election has ended for this peer. */
public sealed interface ElectionOutcome {

    /** Looking is over: this peer leads, if the sid is its own, or follows. */
    record Elected(long leader, boolean byOracle) implements ElectionOutcome {

        /** By a quorum. */
        public Elected(long leader) {
            this(leader, false);
        }
    }

    /**
     * No voter has data: this one, which looked as {@link Candidacy#FRESH}, is to write that it begins with nothing, and then
     * to look as one who has a vote.
     *
     * @param unheard voters that were waited for in vain
     */
    record BeginsAnew(List<Long> unheard) implements ElectionOutcome {}
}
