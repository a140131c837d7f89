package io.paddock.server.peerport.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectBackDelayTest {

    private final ConnectBackDelay pace = new ConnectBackDelay();

    @Test
    void theDelayStaysConstantWhileThePeerDoesNotConnectBack() {
        assertThat(pace.ms()).isZero();
        for (int i = 0; i < 10; i++) {
            pace.onKnocked();
        }
        assertThat(pace.ms()).isEqualTo(500);
    }

    @Test
    void theDelayGrowsWhileThePeerConnectsBackWithoutResult() {
        List<Integer> pauses = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            pace.onKnocked();
            pace.onConnected();
            pauses.add(pace.ms());
        }
        assertThat(pauses).containsExactly(1_000, 2_000, 4_000, 4_000);

        pace.reset();
        pace.onKnocked();
        assertThat(pace.ms()).isEqualTo(500);
    }
}
