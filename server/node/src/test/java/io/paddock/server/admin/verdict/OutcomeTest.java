package io.paddock.server.admin.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ConnectFailure;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failures that the loopback interface cannot produce. */
class OutcomeTest {

    @Test
    void aHostThatIsOutOfReachIsANetworkProblem() {
        for (IOException cause : List.of(
                new NoRouteToHostException(),
                new SocketException("Network is unreachable"),
                new SocketTimeoutException())) {
            assertThat(Outcome.of(new ConnectFailure("Cannot connect", cause)).remedy())
                    .contains("network")
                    .doesNotContain("TLS", "--client-configuration");
        }
    }
}
