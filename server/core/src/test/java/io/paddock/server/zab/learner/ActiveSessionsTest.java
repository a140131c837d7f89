package io.paddock.server.zab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.wire.Touch;
import org.junit.jupiter.api.Test;

class ActiveSessionsTest {

    @Test
    void sessionsThatDoNotFitIntoOnePacketGoFirstInTheNext() {
        ActiveSessions sessions = new ActiveSessions();
        for (long id = 0; id <= ActiveSessions.TOUCHES_MAX; id++) {
            sessions.heard(id, 4_000);
        }

        assertThat(sessions.answer(1).data().length).isLessThan(2_097_150);
        sessions.heard(0, 4_000);

        assertThat(Touch.readAll(sessions.answer(1).data()))
                .containsExactly(new Touch(ActiveSessions.TOUCHES_MAX, 4_000), new Touch(0, 4_000));
    }

    @Test
    void theLeaderGetsTheNewTimeoutOfAResumedSession() {
        ActiveSessions told = new ActiveSessions();
        told.resumed(1, 40_000, 4_000);
        told.heard(1, 4_000);
        assertThat(Touch.readAll(told.answer(0).data())).containsExactly(new Touch(1, 40_000));

        told.heard(1, 4_000);
        told.resumed(1, 4_000, 4_000);
        assertThat(Touch.readAll(told.answer(0).data())).containsExactly(new Touch(1, 4_000));
    }
}
