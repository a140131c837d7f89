package io.paddock.server.zab.history;

import java.util.List;

/**
 * Whether a server still checks changes of the voters after a recovery, for operators.
 *
 * @param usualVoters the voters whose return ends the recovery; empty if they are unknown, or if it has ended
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
