package io.paddock.server.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.replica.stream.Applied;
import io.paddock.server.tree.Tree;
import org.junit.jupiter.api.Test;

class ServingPeriodTest {

    private final Applied earlier = Applied.start(1);
    private final Applied last = Applied.start(2);
    private final ServingPeriod period = new ServingPeriod(1, false, new Tree(1), null, earlier, 1);

    @Test
    void anAbortedPeriodDeliversNothingMore() {
        assertThat(period.leadsBeyond(earlier)).isTrue();
        period.close();
        assertThat(period.leadsBeyond(earlier)).isFalse();
    }

    /** An appointed leader begins its next role in the step that commits the change, before any loop has woken. */
    @Test
    void aFinishedPeriodDeliversItsStreamToTheEndAlthoughTheTreeIsClosed() {
        period.endWith(last);
        assertThat(period.leadsBeyond(last)).isFalse();
        period.close();
        assertThat(period.isOpen()).isFalse();
        assertThat(period.leadsBeyond(earlier)).isTrue();
        assertThat(period.leadsBeyond(last)).isFalse();
    }
}
