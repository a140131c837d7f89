package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepetitionTest {

    /** The clock may pass the largest number. */
    private static final long START_NANOS = Long.MAX_VALUE - 5;

    private final Repetition repetition = new Repetition(60, " (and %s more)");

    @Test
    void itIsToldOnceInAnIntervalWithTheNumberOfThoseBetween() {
        assertThat(endingAt(0)).isEmpty();
        assertThat(endingAt(1)).isNull();
        assertThat(endingAt(59)).isNull();
        assertThat(endingAt(60)).isEqualTo(" (and 2 more)");
        assertThat(endingAt(119)).isNull();
        assertThat(endingAt(500)).isEqualTo(" (and 1 more)");
        assertThat(endingAt(560)).isEmpty();
    }

    @Test
    void whatIsForgottenIsToldAtOnceAndStandsForNothingElse() {
        endingAt(0);
        endingAt(1);
        repetition.forget();
        assertThat(endingAt(2)).isEmpty();
        assertThat(endingAt(3)).isNull();
    }

    private String endingAt(long seconds) {
        return repetition.ending(START_NANOS + TimeUnit.SECONDS.toNanos(seconds));
    }
}
