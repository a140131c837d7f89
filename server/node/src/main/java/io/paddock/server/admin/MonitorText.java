package io.paddock.server.admin;

import io.paddock.server.metrics.Family;
import io.paddock.server.metrics.Metrics;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The word {@code mntr}: all metrics, a line each. */
final class MonitorText {

    /** Whom an observer has that has just lost its leader. */
    private static final long NOBODY = -1;

    static final String PADDOCK_VERSION = "paddock_version";

    private MonitorText() {}

    static Map<String, Object> values(Mode mode, ServerView server, Metrics metrics) {
        Map<String, Object> values = head(mode, server);
        metrics.forEach(values::put);
        return values;
    }

    /** The names and numbers that the Prometheus provider of the original shows (operations, section 10.5). */
    static Map<String, Object> prometheusValues(Mode mode, ServerView server, Metrics metrics) {
        Map<String, Object> values = head(mode, server);
        for (Family family : metrics.families()) {
            for (Family.Sample sample : family.samples()) {
                String labels = sample.labels().stream().map(Family.Label::text).collect(Collectors.joining(","));
                String name = family.name() + sample.suffix() + (labels.isEmpty() ? "" : "{" + labels + "}");
                values.put(name, sample.value());
            }
        }
        return values;
    }

    /** What comes before the metrics. */
    private static Map<String, Object> head(Mode mode, ServerView server) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", Version.full());
        values.put("server_state", mode.text());
        switch (mode) {
            case LEADER -> values.put("peer_state", "leading - broadcast");
            case FOLLOWER -> values.put("peer_state", "following - broadcast");
            case OBSERVER -> values.put("peer_state", "observing - broadcast");
            case NOT_SERVING, STANDALONE, READ_ONLY -> {} // These take no part in an ensemble.
        }
        if (mode == Mode.OBSERVER) {
            EnsembleView ensemble = server.member().ensemble();
            values.put("observer_master_id", ensemble == null ? NOBODY : ensemble.master());
        }
        values.put(
                PADDOCK_VERSION, Version.paddock()); // The lines above keep the positions that they have in ZooKeeper.
        return values;
    }

    static String text(Map<String, Object> values, Function<Number, String> numbers) {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> text.append("zk_")
                .append(name)
                .append('\t')
                .append(value instanceof Number number ? numbers.apply(number) : value)
                .append('\n'));
        return text.toString();
    }

    /** Integers plain; fractions with one to four decimals, never with an exponent, which scripts do not read. */
    static String number(Number value) {
        if (!(value instanceof Double)) {
            return Long.toString(value.longValue());
        }
        BigDecimal rounded = BigDecimal.valueOf(value.doubleValue()).setScale(4, RoundingMode.HALF_UP);
        BigDecimal shortest = rounded.stripTrailingZeros();
        return (shortest.scale() < 1 ? shortest.setScale(1) : shortest).toPlainString();
    }
}
