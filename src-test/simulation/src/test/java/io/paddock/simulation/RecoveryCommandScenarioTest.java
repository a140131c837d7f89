package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Running {@code paddock recover}: when it refuses, and running it again. */
class RecoveryCommandScenarioTest extends RecoveryFixture {

    @Test
    void aRecoveryCanBeRepeatedAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            loseEnsemble();
            finished = disaster.recover(stage.peer(1), ALL, List.of(), step);
            stage.boot(1);
            stage.pass(100);
            stage.peer(1).crash();
            recover(1, ALL);
            requireAllRecovered();
        }
    }

    @Test
    void aLeaderOrNewerDataForbidsARecovery() throws IOException {
        loseEnsemble();
        stage.boot(2);
        List<SimPeer> reachable = List.of(stage.peer(2));
        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, reachable, Disaster.NO_CRASH))
                .hasMessageContaining("newer data on p2");
        stage.boot(3);
        stage.leaderOf(2, 3);
        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, reachable, Disaster.NO_CRASH))
                .hasMessageContaining("still has a leader");
    }

    @Test
    void aSecondRecoverySupersedesAnUnreachableFirstRecovery() throws IOException {
        start(3, 0, 1);
        peers.forEach(SimPeer::crash);
        stage.pass(60_000);
        recover(1, List.of(1L));
        stage.boot(1);
        disaster.requireRecovered(peers.subList(0, 1));
        stage.peer(1).crash();
        stage.pass(10_000);
        recover(2, ALL);
        stage.boot(2);
        assertThat(join(1, 2, false))
                .as("server 1 has served writes that server 2 never saw")
                .isFalse();
        assertThat(join(1, 2, true)).isTrue();
        requireAllRecovered();
    }
}
