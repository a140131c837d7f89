package io.paddock.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MessagesTest {

    @Test
    void sharedAdviceFollowsAllReasons() {
        assertThat(Messages.join(List.of("Port 1.5 refuses. Check zoo.cfg.", "HTTP refuses. Check zoo.cfg", "Or wait")))
                .isEqualTo("Port 1.5 refuses. HTTP refuses. Check zoo.cfg. Or wait.");
    }

    @Test
    void aLongProblemIsSpelledOutOnlyForItsFirstServer() {
        assertThat(Messages.withoutRepeats(List.of(
                        "10.0.0.1:2181: Refused: no user. Log in.",
                        "server 2: Down.",
                        "server 3: Refused: no user. Log in.",
                        "server 4: Down.",
                        "No subject. Twice.",
                        "No subject. Twice.")))
                .containsExactly(
                        "10.0.0.1:2181: Refused: no user. Log in.",
                        "server 3: The same problem.",
                        "server 2: Down.",
                        "server 4: Down.",
                        "No subject. Twice.",
                        "No subject. Twice.");
    }
}
