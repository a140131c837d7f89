package io.paddock.server.runtime.member;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class RoleRehearsalTest {

    @Test
    void theRehearsalComesToItsEnd() {
        assertThatCode(() -> new RoleRehearsal().play()).doesNotThrowAnyException();
    }
}
