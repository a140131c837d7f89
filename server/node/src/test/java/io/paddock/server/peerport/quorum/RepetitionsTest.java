package io.paddock.server.peerport.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepetitionsTest {

    private final Repetitions repetitions = new Repetitions();

    @Test
    void eachIsSaidOnceAMinuteWithTheNumberOfThoseBetween() {
        assertThat(ending("a", 0)).isEmpty();
        assertThat(ending("b", 1)).isEmpty();
        assertThat(ending("a", 59)).isNull();
        assertThat(ending("a", 60)).isEqualTo(" (repeated 1 times since the last message)");
        assertThat(ending("a", 120)).isEmpty();
    }

    @Test
    void itDoesNotGrowWithoutEnd() {
        for (int i = 0; i < 65; i++) {
            assertThat(says("line " + i, i)).isTrue();
        }
        assertThat(says("line 0", 65)).as("forgotten").isTrue();
        assertThat(says("line 64", 65)).isFalse();
    }

    private boolean says(String what, long seconds) {
        return ending(what, seconds) != null;
    }

    private String ending(String what, long seconds) {
        return repetitions.ending(what, TimeUnit.SECONDS.toNanos(seconds));
    }
}
