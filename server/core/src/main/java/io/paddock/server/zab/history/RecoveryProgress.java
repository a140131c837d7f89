package io.paddock.server.zab.history;

import java.util.List;

/**
 * The progress of a recovery, for operators. After {@code paddock recover}, a server applies extra checks to changes of the voters, until
 * the original voters have rejoined.
 *
 * @param usualVoters the voters that must rejoin for the recovery to end; empty if they are unknown, or if the recovery has ended
 */
public record RecoveryProgress(boolean hasEnded, List<Long> usualVoters) {

    public static final RecoveryProgress ENDED = new RecoveryProgress(true, List.of());

    public RecoveryProgress {
        usualVoters = List.copyOf(usualVoters);
    }

    public String state() {
        return hasEnded ? "ended" : "in progress";
    }
}
