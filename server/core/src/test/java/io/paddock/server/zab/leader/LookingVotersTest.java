package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Servers 1 to 5 are voters, and server 6 is an observer. */
class LookingVotersTest {

    private static final long LATE = 1_001;

    private final LookingVoters lookingVoters = new LookingVoters(fiveVoters(), 0);

    @Test
    void aVoterForAnotherLeaderIsExcludedUnlessItChangesItsVoteOrJoins() {
        for (long sid = 2; sid <= 6; sid++) {
            lookingVoters.onVote(sid, false, Set.of(), 0);
        }
        lookingVoters.onTick(LATE - 1);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
        lookingVoters.onVote(2, true, Set.of(), LATE - 1);
        lookingVoters.onCame(3);
        lookingVoters.onTick(LATE);
        assertThat(lookingVoters).hasToString("voters [4, 5] are looking for another leader");
    }

    @Test
    void votersForAnotherLeaderAndUnreachableVotersAreExcludedTogether() {
        lookingVoters.onVote(2, false, Set.of(5L), 0);
        lookingVoters.onVote(3, false, Set.of(5L), 0);
        lookingVoters.onTick(LATE - 1);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
        lookingVoters.onTick(LATE);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isTrue();
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1 || sid == 5)).isFalse();
    }

    @Test
    void anUnreachableVoterCountsAgainWhenItVotes() {
        lookingVoters.onVote(2, false, Set.of(5L), 0);
        lookingVoters.onVote(3, false, Set.of(5L), 0);
        lookingVoters.onVote(5, true, Set.of(5L), LATE - 1);
        lookingVoters.onTick(LATE);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
    }

    @Test
    void anOldVoteOfAConnectedVoterDoesNotEndTheWaitOfABareQuorum() {
        lookingVoters.onVote(2, false, Set.of(4L, 5L), 0);
        lookingVoters.onTick(LATE);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid <= 3)).isFalse();
    }

    /** To an appointed leader all are absent: there was no election. */
    @Test
    void oneLateVoteExcludesNoOtherVoter() {
        lookingVoters.onLookingHeard(2, Set.of(2L, 3L, 4L, 5L), LATE);
        lookingVoters.onVote(2, false, Set.of(), LATE);
        lookingVoters.onTick(2 * LATE);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
    }

    @Test
    void lookingAndUnresponsiveVotersAreExcludedTogether() {
        looks(2, Set.of(5L));
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
        looks(3, Set.of(5L));
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isTrue();
        assertThat(lookingVoters).hasToString("voters [2, 3] are looking for another leader, and [5] do not respond");
    }

    @Test
    void twoLookingVotersOfFiveLeaveAQuorum() {
        looks(2, Set.of());
        looks(3, Set.of());
        assertThat(lookingVoters.leaveNoQuorum(sid -> false)).isFalse();
    }

    @Test
    void unresponsiveVotersAreExcludedOnlyWhileAVoterIsLooking() {
        looks(2, Set.of(3L, 4L, 5L));
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isTrue();
        lookingVoters.onCame(2);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
    }

    @Test
    void aVoterThatHasJoinedCountsEvenIfItsVoteWasNotReceived() {
        looks(2, Set.of(3L, 4L, 5L));
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1 || sid == 3 || sid == 4))
                .isFalse();
    }

    @Test
    void aLookingVoterIsNotListedAsUnresponsive() {
        looks(2, Set.of(2L, 3L));
        assertThat(lookingVoters).hasToString("voters [2] are looking for another leader, and [3] do not respond");
    }

    @Test
    void aVoterThatIsLookingRightAfterTheElectionIsNotExcluded() {
        lookingVoters.onLookingHeard(2, Set.of(3L, 4L, 5L), LATE - 500);
        lookingVoters.onLookingHeard(2, Set.of(3L, 4L, 5L), LATE - 1);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
    }

    @Test
    void oneLateNotificationIsNotEnoughBecauseItMayBeStale() {
        lookingVoters.onLookingHeard(2, Set.of(3L, 4L, 5L), LATE);
        lookingVoters.onLookingHeard(2, Set.of(3L, 4L, 5L), LATE + 199);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
        lookingVoters.onLookingHeard(2, Set.of(3L, 4L, 5L), LATE + 200);
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isTrue();
    }

    @Test
    void aLookingObserverIsIgnored() {
        looks(6, Set.of(3L, 4L, 5L));
        assertThat(lookingVoters.leaveNoQuorum(sid -> sid == 1)).isFalse();
    }

    private void looks(long sid, Set<Long> absent) {
        lookingVoters.onLookingHeard(sid, absent, LATE);
        lookingVoters.onLookingHeard(sid, absent, LATE + 200);
    }

    private static Ensemble fiveVoters() {
        List<Peer> peers = LongStream.rangeClosed(1, 6)
                .mapToObj(sid -> new Peer(sid, List.of(new Peer.Address("h", 1, 2)), sid < 6, null))
                .toList();
        return Ensemble.majority(0, peers);
    }
}
