package io.paddock.server.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LingerTest {

    private static final long FORCE_NANOS = 6_000_000;

    private final Linger linger = new Linger();
    private long nowNanos = -12_345;

    @Test
    void aBatchWaitsForAsManyAsWereAnsweredButNotForThoseThatWereThereBefore() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        linger.onAppended(25, nowNanos - 1);
        assertThat(linger.nanosLeft(nowNanos)).isEqualTo(FORCE_NANOS / 3);
        linger.onAppended(24, nowNanos + 1);
        assertThat(linger.nanosLeft(nowNanos + FORCE_NANOS / 3)).isZero();
        assertThat(linger.nanosLeft(nowNanos + 1)).isPositive();
        linger.onAppended(1, nowNanos + 1);
        assertThat(linger.nanosLeft(nowNanos + 1)).isZero();
    }

    @Test
    void withNobodyWaitingTheTimeCountsFromTheFirstThatComesBackSoon() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        linger.onAppended(1, nowNanos + FORCE_NANOS / 4);
        linger.onAppended(1, nowNanos + FORCE_NANOS / 3);
        assertThat(linger.nanosLeft(nowNanos + FORCE_NANOS / 3)).isEqualTo(FORCE_NANOS / 4);
    }

    @Test
    void whoComesLongAfterTheLastForceDoesNotWait() {
        force(25, FORCE_NANOS);
        force(25, FORCE_NANOS);
        linger.onAppended(1, nowNanos + FORCE_NANOS / 2);
        assertThat(linger.nanosLeft(nowNanos + FORCE_NANOS / 2)).isNegative();
    }

    @Test
    void aLoneClientNeverWaits() {
        for (int i = 0; i < 10; i++) {
            assertThat(waitsWith(1)).isFalse();
            force(1, FORCE_NANOS);
        }
    }

    @Test
    void neitherAQuickDiskNorOneStallOfItMakesAnybodyWait() {
        for (long tookNanos : new long[] {200_000, Linger.SLOW_FORCE_NANOS - 1, 500 * FORCE_NANOS, 200_000}) {
            force(50, tookNanos);
            assertThat(waitsWith(1)).isFalse();
        }
    }

    @Test
    void aDiskThatHangsAddsLittle() {
        force(50, 500 * FORCE_NANOS);
        force(50, 500 * FORCE_NANOS);
        assertThat(linger.nanosLeft(nowNanos)).isEqualTo(Linger.WAIT_NANOS_MAX);
    }

    @Test
    void clientsThatComeAtTheirOwnPaceAreSeldomWaitedForUntilOthersCome() {
        int waits = 0;
        for (int i = 0; i < 20 * Linger.PAUSE_FORCES_MAX; i++) {
            waits += waitsWith(30) ? 1 : 0;
            force(100, FORCE_NANOS);
        }
        assertThat(waits).isBetween(15, 30);

        waits = 0;
        for (int i = 0; i < 2 * Linger.PAUSE_FORCES_MAX; i++) {
            waits += waitsWith(90) ? 1 : 0;
            force(100, FORCE_NANOS);
        }
        assertThat(waits).isGreaterThanOrEqualTo(Linger.PAUSE_FORCES_MAX);
    }

    private boolean waitsWith(int returned) {
        linger.onAppended(returned, nowNanos);
        return linger.nanosLeft(nowNanos) > 0;
    }

    private void force(int txns, long tookNanos) {
        nowNanos += tookNanos;
        linger.onForced(txns, tookNanos, nowNanos);
    }
}
