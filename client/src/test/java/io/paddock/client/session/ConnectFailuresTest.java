package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ConnectString.Server;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectFailuresTest {

    private static final Server FIRST = new Server("first", 1);
    private static final Server SECOND = new Server("second", 2);

    private final List<String> log = new ArrayList<>();
    private final ConnectFailures failures = new ConnectFailures(log::add);

    @Test
    void theWarningComesWhenAllServersHaveFailedAndNamesEachCause() {
        failures.onFailure(FIRST, "reset", 2, 0);
        failures.clear();
        failures.onFailure(FIRST, "refused", 2, 1);
        assertThat(log).isEmpty();
        failures.onFailure(SECOND, "unknown host", 2, 2);
        assertThat(log).singleElement().asString().contains("first:1 (refused), second:2 (unknown host)");
    }

    @Test
    void warningsAre30SecondsApartEvenIfConnectionsSucceedInBetween() {
        for (long nowMs = -45_000; nowMs < 45_000; nowMs += 100) {
            failures.onFailure(FIRST, "refused", 1, nowMs);
            failures.clear();
        }
        assertThat(log).hasSize(3);
    }
}
