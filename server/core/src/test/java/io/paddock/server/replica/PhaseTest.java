package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.zab.history.InvariantViolation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PhaseTest {

    @Test
    void aServerCanStartOverInEveryPhase() {
        assertThat(predecessors(Phase.UNATTACHED)).containsExactly(Phase.values());
    }

    @Test
    void waitingPhasesFollowInAnyOrderAndOnlyBeforeAnElection() {
        List<Phase> before = List.of(Phase.UNATTACHED, Phase.RESUMING_LOG, Phase.BACKING_OFF, Phase.AWAITING_DISK);
        assertThat(Stream.of(Phase.values()).filter(Phase::isBeforeElection)).isEqualTo(before);
        for (Phase next : List.of(Phase.RESUMING_LOG, Phase.BACKING_OFF, Phase.AWAITING_DISK, Phase.ELECTING)) {
            assertThat(predecessors(next))
                    .isEqualTo(before.stream().filter(phase -> phase != next).toList());
        }
    }

    @Test
    void aLeaderIsElectedAndEstablishedUnlessItIsStandalone() {
        assertThat(predecessors(Phase.ESTABLISHING)).containsExactly(Phase.ELECTING);
        assertThat(predecessors(Phase.LEADING)).containsExactly(Phase.UNATTACHED, Phase.ESTABLISHING);
    }

    @Test
    void aLearnerJoinsAnElectedLeaderBeforeItServes() {
        assertThat(predecessors(Phase.JOINING)).containsExactly(Phase.ELECTING, Phase.JOINING);
        assertThat(predecessors(Phase.FOLLOWING)).containsExactly(Phase.JOINING);
    }

    @Test
    void onlyTheTransitionsOfTheTableSucceed() {
        for (Phase from : Phase.values()) {
            for (Phase to : Phase.values()) {
                if (from.successors().contains(to)) {
                    assertThat(from.transitionTo(to)).isEqualTo(to);
                } else {
                    assertThatThrownBy(() -> from.transitionTo(to))
                            .isInstanceOf(InvariantViolation.class)
                            .hasMessageContaining(from + " to " + to);
                }
            }
        }
    }

    private static List<Phase> predecessors(Phase next) {
        return Stream.of(Phase.values())
                .filter(phase -> phase.successors().contains(next))
                .toList();
    }
}
