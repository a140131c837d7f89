package io.paddock.server.runtime.monitoring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

    @Test
    void onlyAnUnansweredPingCountsAsAStall() {
        List<CompletableFuture<Void>> pings = new ArrayList<>();
        Heartbeat heartbeat = new Heartbeat(() -> {
            pings.add(new CompletableFuture<>());
            return pings.get(pings.size() - 1);
        });
        assertThat(heartbeat.stalledSeconds(SECONDS.toNanos(100))).isZero();
        assertThat(heartbeat.stalledSeconds(SECONDS.toNanos(170))).isEqualTo(70);
        assertThat(pings).hasSize(1);

        pings.get(0).complete(null);
        assertThat(heartbeat.stalledSeconds(SECONDS.toNanos(900))).isZero();
        assertThat(pings).hasSize(2);
    }
}
