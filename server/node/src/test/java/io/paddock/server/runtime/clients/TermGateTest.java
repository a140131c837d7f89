package io.paddock.server.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.threads.TreeGate;
import org.junit.jupiter.api.Test;

class TermGateTest {

    private final Applied earlier = Applied.start(1);
    private final Applied last = Applied.start(2);
    private boolean lasts = true;
    private final TermGate gate = new TermGate(new TreeGate(), () -> lasts);

    @Test
    void aTermThatBreaksOffTellsNothingMore() {
        assertThat(gate.leadsBeyond(earlier)).isTrue();
        lasts = false;
        assertThat(gate.leadsBeyond(earlier)).isFalse();
    }

    /** An appointed leader begins its next role in the very step that commits the change, before any loop has woken. */
    @Test
    void aTermThatEndsInOrderIsToldToItsEndThoughTheTreeIsClosed() {
        gate.endWith(last);
        assertThat(gate.leadsBeyond(last)).isFalse();
        lasts = false;
        assertThat(gate.isOpen()).isFalse();
        assertThat(gate.leadsBeyond(earlier)).isTrue();
        assertThat(gate.leadsBeyond(last)).isFalse();
    }
}
