package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.LogLines;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogLimiterTest {

    private static final Logger LOG = LoggerFactory.getLogger(LogLimiterTest.class);
    private static final String SUFFIX = " (and %s more)";

    private final LogLimiter single = new LogLimiter(60, SUFFIX);
    private final LogLimiter twoCauses = new LogLimiter(60, SUFFIX, 2);

    @Test
    void anIntervalHasOneLineWhichCountsTheSuppressedLines() {
        assertThat(single.tryLog(at(0))).isEmpty();
        assertThat(single.tryLog(at(1))).isNull();
        assertThat(single.tryLog(at(59))).isNull();
        assertThat(single.tryLog(at(60))).isEqualTo(" (and 2 more)");
        assertThat(single.tryLog(at(119))).isNull();
        assertThat(single.tryLog(at(500))).isEqualTo(" (and 1 more)");
        assertThat(single.tryLog(at(560))).isEmpty();
    }

    @Test
    void aResetAllowsTheNextLineWithoutACount() {
        single.tryLog(at(0));
        single.tryLog(at(1));
        single.reset();

        assertThat(single.tryLog(at(2))).isEmpty();
        assertThat(single.tryLog(at(3))).isNull();
    }

    @Test
    void eachCauseHasItsOwnIntervalAndCount() {
        assertThat(twoCauses.tryLog("a", at(0))).isEmpty();
        assertThat(twoCauses.isSuppressed("b", at(1))).isFalse();
        assertThat(twoCauses.tryLog("b", at(1))).isEmpty();
        assertThat(twoCauses.tryLog("a", at(59))).isNull();

        assertThat(twoCauses.isSuppressed("a", at(60))).isFalse();
        assertThat(twoCauses.isSuppressed("b", at(60))).isTrue();
        assertThat(twoCauses.tryLog("a", at(60))).isEqualTo(" (and 1 more)");
    }

    @Test
    void causesAboveTheLimitShareOneLine() {
        assertThat(IntStream.range(0, 10_000)
                        .mapToObj(cause -> twoCauses.tryLog(cause, at(0)))
                        .filter(Objects::nonNull))
                .hasSize(3);
        assertThat(twoCauses.isSuppressed("new", at(1))).isTrue();

        assertThat(twoCauses.tryLog("a", at(60))).isEmpty();
        assertThat(twoCauses.tryLog("b", at(60))).isEmpty();
        assertThat(twoCauses.tryLog("c", at(60))).isEqualTo(" (and 9997 more)");
    }

    @Test
    void aNewCauseReplacesTheCauseWithTheOldestLine() {
        twoCauses.tryLog("a", at(0));
        twoCauses.tryLog("b", at(1));
        twoCauses.tryLog("a", at(60));

        assertThat(twoCauses.tryLog("c", at(61))).isEmpty();

        assertThat(twoCauses.isSuppressed("a", at(62))).isTrue();
        assertThat(twoCauses.isSuppressed("c", at(62))).isTrue();
        assertThat(twoCauses.isSuppressed("b", at(62))).isFalse();
    }

    @Test
    void aSuppressedWarningBecomesADebugLine() {
        try (LogLines log = new LogLines(LogLimiterTest.class)) {
            twoCauses.warn(LOG, "a", () -> "first", at(0));
            twoCauses.warn(LOG, "a", () -> "second", at(1));
            twoCauses.warn(LOG, "a", () -> "third", at(60));

            assertThat(log.lines()).containsExactly("WARN first", "DEBUG second", "WARN third (and 1 more)");
        }
    }

    /** {@code System.nanoTime} may overflow. */
    private static long at(long seconds) {
        return Long.MAX_VALUE - 5 + TimeUnit.SECONDS.toNanos(seconds);
    }
}
