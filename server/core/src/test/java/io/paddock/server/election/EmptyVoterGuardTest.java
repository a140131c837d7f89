package io.paddock.server.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyVoterGuardTest {

    @ParameterizedTest(name = "wait {0} ms, voter 3 unreachable {1}: decides after {2} ms")
    @CsvSource({"5000, true, 5000", "5000, false, 120000", "0, false, 200"})
    void theWaitForASilentVoterDependsOnWhetherItAcceptsConnections(long waitMs, boolean unreachable, long endMs) {
        EmptyVoterGuard guard =
                new EmptyVoterGuard(1, List.of(1L, 2L, 3L), ElectionOptions.DEFAULTS.withNewcomersMs(waitMs), 0);
        guard.onHeard(2, Notification.of(PeerState.LOOKING, new Vote(2, 0, 0), 1, ""), 0);

        assertThat(guard.mayDecide(voter -> unreachable, endMs - 1)).isFalse();
        assertThat(guard.mayDecide(voter -> unreachable, endMs)).isTrue();
        assertThat(guard.warning()).contains("the voters [3] do not respond");
    }

    @ParameterizedTest(name = "votes in epoch {0}, leads in epoch {1}: awaited {2}")
    @CsvSource({"0, 0, false", "1, 1, false", "1, 2, true"})
    void onlyAnEstablishedLeaderMayBeAheadOfItsVote(long voteEpoch, long leaderEpoch, boolean awaited) {
        EmptyVoterGuard guard = new EmptyVoterGuard(1, List.of(1L, 2L, 3L), ElectionOptions.DEFAULTS, 0);
        guard.onHeard(3, Notification.of(PeerState.LOOKING, new Vote(3, 7, voteEpoch), 1, ""), 0);
        guard.onHeard(3, Notification.of(PeerState.LEADING, new Vote(3, 7, leaderEpoch), 1, ""), 0);

        List<Long> ahead = guard.candidatesAheadOf(new Vote(2, 7, leaderEpoch), Elections.ensembleOf(3, 0));

        assertThat(ahead).isEqualTo(awaited ? List.of(3L) : List.of());
    }

    @Test
    void theLogSaysWhyTheServerWaits() {
        EmptyVoterGuard guard = new EmptyVoterGuard(1, List.of(1L, 2L, 3L), ElectionOptions.DEFAULTS, 0);
        assertThat(guard.obstacle(List.of(), false)).contains("has no data", "waits for the votes of all voters");

        guard.onHeard(2, Notification.of(PeerState.LOOKING, new Vote(2, 7, 1), 1, ""), 0);

        assertThat(guard.obstacle(List.of(), false)).contains("the voters [2] do, so it will not lead");
        assertThat(guard.obstacle(List.of(), true)).contains("has never completed a synchronization");
        assertThat(guard.obstacle(List.of(2L), false)).contains("waits for the servers [2]", "restart this server");
    }
}
