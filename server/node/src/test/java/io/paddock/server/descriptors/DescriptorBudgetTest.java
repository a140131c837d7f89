package io.paddock.server.descriptors;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.descriptors.DescriptorBudget.Use;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescriptorBudgetTest {

    private static final int ATTEMPTS = 100_000;

    private long limit = 1024;
    private long open = 100;
    private long nowNanos;
    private final DescriptorBudget budget =
            new DescriptorBudget(() -> limit, () -> open, () -> nowNanos, Runnable::run);

    @ParameterizedTest(name = "limit {0}, {1} open: {2} sessions, then {3} peers")
    @CsvSource(delimiter = '|', textBlock = """
            65536               | 100 | 65340  | 64
            1024                | 100 | 828    | 64
            128                 | 68  | 40     | 14
            1024                | 0   | 736    | 64
            0                   | 0   | 100000 | 100000
            9223372036854775807 | 100 | 100000 | 100000
            """)
    void sessionsLeaveASmallReserveOfWhichPeersMayUseAPart(long max, long files, int sessions, int peers) {
        limit = max;
        open = files == 0 ? 0 : files + 1; // The first connection is open too.
        assertThat(fill(Use.SESSION)).isEqualTo(sessions);
        assertThat(fill(Use.PEER_PORT)).isEqualTo(peers);
    }

    @Test
    void eachUseHasDescriptorsLeftWhenTheEarlierUsesAreFull() {
        for (Use use : Use.values()) {
            assertThat(fill(use)).as("%s", use).isPositive();
        }
    }

    @Test
    void idleConnectionsOfThreePortsLeaveRoomForAProbe() {
        fill(Use.ADMIN_SERVER);
        assertThat(budget.room(Use.METRICS_PORT)).isGreaterThan(3 * budget.idleConnectionsMax());
    }

    @Test
    void aClosedConnectionFreesItsDescriptorAtOnce() {
        fill(Use.SESSION);
        budget.release();
        assertThat(fill(Use.SESSION)).isOne();
    }

    @Test
    void theBudgetFollowsOtherFilesAndTheLimit() {
        open += fill(Use.SESSION) - 30;
        passASecond();
        assertThat(fill(Use.SESSION)).isEqualTo(30);
        open += 30;
        limit += 500;
        passASecond();
        assertThat(fill(Use.SESSION)).isEqualTo(500);
    }

    @Test
    void anExpiredMeasurementRefusesNothing() {
        DescriptorBudget slow = new DescriptorBudget(() -> limit, () -> open, () -> nowNanos, neverRun -> {});
        open = limit + 1;
        assertThat(slow.tryAcquire(Use.SESSION)).isFalse();
        open = 100;
        assertThat(slow.tryAcquire(Use.SESSION))
                .as("before the measurement expires")
                .isFalse();
        passASecond();
        assertThat(slow.tryAcquire(Use.SESSION)).isTrue();
    }

    @Test
    void aFailedCountChangesNothing() {
        fill(Use.SESSION);
        open = 0;
        passASecond();
        assertThat(budget.room(Use.SESSION)).isZero();
    }

    private void passASecond() {
        nowNanos += TimeUnit.SECONDS.toNanos(1);
    }

    private int fill(Use use) {
        int admitted = 0;
        while (admitted < ATTEMPTS && budget.tryAcquire(use)) {
            admitted++;
        }
        return admitted;
    }
}
