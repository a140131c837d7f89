package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FlapDetectorTest {

    private final FlapDetector flaps = new FlapDetector();
    private long nowNanos;

    @Test
    void fourShortConnectionsToOneLeaderCountAsFlapping() {
        for (int i = 0; i < 4; i++) {
            assertThat(flaps.isFlapping()).isFalse();
            stay(1, 7);
        }
        assertThat(flaps.isFlapping()).isTrue();
    }

    @Test
    void flappingIsLoggedOnceAMinute() {
        int told = 0;
        for (int i = 0; i < 100; i++) {
            stay(1, 7);
            told += flaps.isWarningDue(nowNanos) ? 1 : 0;
        }
        assertThat(told).isEqualTo(2);
    }

    @Test
    void flappingIsNotLoggedTwiceInARow() {
        for (int i = 0; i < 4; i++) {
            stay(1, 7);
        }
        assertThat(flaps.isWarningDue(nowNanos)).isTrue();
        assertThat(flaps.isWarningDue(nowNanos + 1)).isFalse();
    }

    @Test
    void aLongConnectionEndsTheFlapping() {
        for (int i = 0; i < 6; i++) {
            stay(1, 7);
        }
        stay(10, 7);
        assertThat(flaps.isFlapping()).isFalse();
    }

    @Test
    void leaderChangesDoNotCountAsFlapping() {
        for (int epoch = 1; epoch < 9; epoch++) {
            stay(1, epoch);
        }
        assertThat(flaps.isFlapping()).isFalse();
    }

    private void stay(int seconds, long epoch) {
        flaps.begin(3, epoch, nowNanos);
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
        flaps.end(nowNanos);
    }
}
