package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnacknowledgedBytesTest {

    private static final long BYTES = 10;
    private static final long LAST_ZXID = 1_000;

    @ParameterizedTest(name = "the follower lags by {0} proposals")
    @ValueSource(longs = {0, 1, 7, 100})
    void theBoundIsAtMostTwiceASteadyLag(long lag) {
        UnacknowledgedBytes bound = new UnacknowledgedBytes();
        for (long zxid = 1; zxid <= LAST_ZXID; zxid++) {
            bound.onSent(zxid, BYTES);
            if (zxid > lag) {
                bound.onAcknowledged(zxid - lag);
            }
            assertThat(bound.get()).isBetween(Math.min(zxid, lag) * BYTES, 2 * (lag + 1) * BYTES);
        }
        bound.onAcknowledged(LAST_ZXID);
        assertThat(bound.get()).isZero();
    }
}
