package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SharedSourceTest {

    @Test
    void aSourceOfSeveralGaugesIsCalledOncePerScrape() {
        Metrics metrics = new Metrics();
        AtomicLong asked = new AtomicLong();
        Supplier<Long> source = asked::incrementAndGet;
        metrics.gauge(Metric.ZNODE_COUNT, source, number -> number);
        metrics.gauge(Metric.EPHEMERALS_COUNT, source, number -> 10 * number);
        metrics.gaugeByKey(Metric.QUOTA_COUNT_USAGE_PER_NAMESPACE, source, number -> Map.of("a", number));
        Map<String, Number> values = new HashMap<>();

        metrics.forEach(values::put);
        assertThat(values).containsEntry("znode_count", 1L).containsEntry("ephemerals_count", 10L);
        assertThat(metrics.families()).isNotEmpty();
        assertThat(metrics.gaugeNow(Metric.ZNODE_COUNT)).isEqualTo(3L);
    }
}
