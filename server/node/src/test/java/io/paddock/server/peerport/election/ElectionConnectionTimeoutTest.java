package io.paddock.server.peerport.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElectionConnectionTimeoutTest {

    private final ElectionConnectionTimeout silence = new ElectionConnectionTimeout(0);

    /** When it is too long, counted from the first of questions that come every 100 ms. */
    private long borneFrom(long firstMs) {
        long ms = 0;
        while (!silence.isTooLongAtQuestion(firstMs + ms)) {
            ms += 100;
        }
        return ms;
    }

    @Test
    void aNewConnectionHasTenSeconds() {
        assertThat(borneFrom(0)).isEqualTo(10_100);
    }

    @Test
    void anIdleConnectionHasHalfASecondAndTenSecondsAfterAResponse() {
        assertThat(borneFrom(60_000)).isEqualTo(600);
        silence.onHeard(61_000);
        assertThat(borneFrom(61_000)).isEqualTo(10_100);
    }

    @Test
    void anUnansweredNotificationOfAnEarlierElectionDoesNotCount() {
        assertThat(silence.isTooLongAtQuestion(0)).isFalse();
        assertThat(borneFrom(60_000)).isEqualTo(600);
    }

    @Test
    void onlyARecentMessageConfirmsAnAddress() {
        assertThat(silence.wasJustHeard(1)).isFalse();
        silence.onHeard(5);
        assertThat(silence.wasJustHeard(6)).isTrue();
        assertThat(silence.wasJustHeard(20_000)).isFalse();
    }
}
