package io.paddock.cluster;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader continues to count a session's silence. */
@Tag("long")
class RecurringFailoversTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Each leader works for 1 to 1.5 s, which is less than the timeout. Six such terms exceed the grace period plus 2/3 of the timeout. */
    @Test
    void aDeadSessionExpiresWhileLeadersKeepChanging(@TempDir Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(
                directory, setup -> setup.config("tickTime", "500").property("paddock.leaderSilenceMs", "1000"))) {
            ensemble.start(LIMIT);
            long leader = ensemble.awaitLeader(LIMIT);
            DeadSession.create(ensemble.server(leader), "/lock", 3_000);
            int failovers = 0;
            do {
                assertThat(failovers++)
                        .as("failovers that the dead session has survived")
                        .isLessThan(6);
                leader = replace(ensemble, leader);
                DeadSession.awaitOneExpiry(ensemble.server(leader), 1_000);
            } while (Contents.of(ensemble, leader).containsKey("/lock"));
        }
    }

    /** Pauses the leader instead of killing it, because a restarted voter knows no ages. Returns the successor. */
    private static long replace(TestEnsemble ensemble, long leader) throws IOException {
        ensemble.server(leader).hang();
        eventually(
                LIMIT,
                () -> assertThat(ensemble.othersThan(leader).stream().map(ensemble::mode))
                        .contains("leader"));
        ensemble.server(leader).goOn();
        eventually(
                LIMIT,
                () -> assertThat(ensemble.sids().stream().map(ensemble::mode))
                        .containsExactlyInAnyOrder("leader", "follower", "follower"));
        return ensemble.awaitLeader(LIMIT);
    }
}
