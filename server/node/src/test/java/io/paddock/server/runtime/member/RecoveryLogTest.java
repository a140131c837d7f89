package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryLogTest {

    @ParameterizedTest(name = "joined: {0}")
    @ValueSource(booleans = {false, true})
    void aServerThatReceivesTheDataOnlyAdvisesWaiting(boolean hasJoined) {
        assertThat(RecoveryLog.missingData(7, hasJoined, true))
                .isEqualTo("this server needs the data of the recovery in epoch 7, and is receiving it. Wait");
    }

    @Test
    void aServerThatHasJoinedAdvisesNoSecondJoin() {
        assertThat(RecoveryLog.missingData(7, true, false))
                .contains("has joined. Wait", "to undo the join")
                .doesNotContain("--join here");
    }

    @Test
    void aServerThatHasNotJoinedNamesTheRunbookForAnotherQuorumLoss() {
        assertThat(RecoveryLog.missingData(7, false, false))
                .contains("run paddock recover --join here", "Otherwise follow docs/runbooks/no-quorum.md");
    }
}
