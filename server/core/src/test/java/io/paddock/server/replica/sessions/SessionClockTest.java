package io.paddock.server.replica.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.replica.context.StepTime;
import org.junit.jupiter.api.Test;

class SessionClockTest {
    private final StepTime time = new StepTime();
    private final SessionClock clock = new SessionClock(time, 300);

    @Test
    void theClockStopsDuringAPauseAndContinuesWithTheNextRenewal() {
        at(10_000);
        assertThat(clock.nowMs()).isEqualTo(300);
        clock.renew();
        at(10_200);
        assertThat(clock.nowMs()).isEqualTo(500);
        assertThat(clock.toStepTime(1_000)).isEqualTo(10_700);
    }

    @Test
    void aRenewalCountsFromTheLastContact() {
        for (long ms = 100; ms < 2_000; ms += 20) {
            at(ms);
            clock.renewFor(400 - ms);
        }
        clock.renewFor(0);
        at(3_000);
        assertThat(clock.nowMs()).isEqualTo(400);
    }

    @Test
    void activityThatIsReportedAfterAStopDoesNotAgeByIt() {
        at(10_000);
        clock.renew();
        at(10_200);
        assertThat(clock.fromStepTime(250)).isEqualTo(300);
        assertThat(clock.fromStepTime(10_100)).isEqualTo(400);
    }

    @Test
    void manualTimeCountsInFull() {
        time.at(5_000, 60_000, 0);
        assertThat(clock.nowMs()).isEqualTo(60_000);
    }

    private void at(long ms) {
        time.at(ms, ms, ms);
    }
}
