package io.paddock.client.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Reconfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedChangeTest {

    private static final String MEMBERS = """
            server.1=a:1:2:participant;0.0.0.0:3
            server.2=[::1]:1:2:participant
            server.3=c:1:2:observer;0.0.0.0:3
            version=100000000""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                  | 1,2 |                               | No voter would be left
            1=a:1:2:OBSERVER;3    |     |                               | standaloneEnabled=false
            server.4=[::1]:5:2;3  |     |                               | Server 4 cannot have [::1]:2: server 2
                                  |     | server.1=a:1:2,server.2=a:2:3 | Server 2 cannot have a:2: server 1
            server.4=d:1:2        |     |                               | has no client port
            server.4=d:1;3        |     |                               | "server.4=d:1;3" is not a valid server line
            server.4=a:1:2;3      | 1   |                               | The leader's log
            """)
    void theMessageExplainsWhyAReconfigWasRefused(String joining, String leaving, String members, String reason) {
        assertThat(RefusedChange.why(MEMBERS, new Reconfiguration(joining, leaving, members, -1)))
                .contains(reason);
    }
}
