package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForeignHistoryTest {

    private final ForeignHistory foreignHistory = new ForeignHistory(1_000);

    @Test
    void aLeaderWithAnOlderEpochIsForeignAfterOneSecond() {
        for (long nowMs = 0; nowMs <= 1_000; nowMs += 250) {
            foreignHistory.onFound(1, 4, 99, nowMs);
            assertThat(foreignHistory.isCertain(nowMs)).isFalse();
        }
        foreignHistory.onFound(1, 4, 99, 1_001);
        assertThat(foreignHistory.isCertain(1_001)).isTrue();
    }

    @Test
    void aLeaderWithANewerEpochResetsTheSuspicion() {
        foreignHistory.onFound(1, 4, 5, 0);
        foreignHistory.onFound(1, 4, 5, 400);
        foreignHistory.onFound(1, 6, 5, 800);
        foreignHistory.onFound(1, 4, 5, 1_100);
        assertThat(foreignHistory.isCertain(1_100)).isFalse();
    }

    @Test
    void twoSightingsFarApartProveNothing() {
        foreignHistory.onFound(1, 4, 5, 0);
        foreignHistory.onFound(1, 4, 5, 5_000);
        assertThat(foreignHistory.isCertain(5_000)).isFalse();
    }

    @Test
    void aLeaderThatIsElectedInEverNewRoundsProvesNothing() {
        for (long round = 1; round <= 20; round++) {
            foreignHistory.onFound(round, 4, 5, 100 * round);
            assertThat(foreignHistory.isCertain(100 * round)).isFalse();
        }
    }
}
