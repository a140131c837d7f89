package io.paddock.server.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The sample is small and representative. */
class WeightedSamplerTest {

    private static final long SECOND = 1_000_000_000;

    private final SplittableRandom random = new SplittableRandom(7);
    private final WeightedSampler draw = new WeightedSampler(random, 0);

    @Test
    void everyItemIsSampledAtALowRate() {
        for (int i = 0; i < WeightedSampler.PER_SECOND; i++) {
            assertThat(draw.pass(1)).isOne();
        }
    }

    @Test
    void aSmallSampleRepresentsAllItemsAtAHighRate() {
        double[] found = new double[3];
        int drawn = 0;
        int seconds = 200;
        for (int second = 1; second <= seconds; second++) {
            for (int i = 0; i < 20_000; i++) {
                int who = i % 10 == 0 ? 0 : i % 10 < 4 ? 1 : 2;
                long weight = draw.pass(who == 0 ? 700 : 10); // The first sends seldom, and the most bytes.
                found[who] += weight;
                drawn += weight > 0 ? 1 : 0;
            }
            draw.adapt(second * SECOND);
        }
        assertThat(draw.total()).isEqualTo(20_000L * seconds / 10 * (700 + 90));
        assertThat(found[0] / draw.total()).isCloseTo(700.0 / 790, within(0.05));
        assertThat(found[1] / draw.total()).isCloseTo(30.0 / 790, within(0.02));
        assertThat(found[2] / draw.total()).isCloseTo(60.0 / 790, within(0.02));
        assertThat(drawn).isLessThan(4 * WeightedSampler.PER_SECOND * seconds);
    }

    @Test
    void everyItemIsSampledAgainAfterTheRateFalls() {
        for (int i = 0; i < 1_000_000; i++) {
            draw.pass(1);
        }
        draw.adapt(SECOND);
        draw.pass(1);
        draw.adapt(3 * SECOND);
        assertThat(draw.pass(1)).isOne();
    }
}
