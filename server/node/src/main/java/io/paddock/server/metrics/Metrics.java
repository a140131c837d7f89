package io.paddock.server.metrics;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * All metrics of a server: the sum of what its threads counted, and its gauges. May be used by any thread.
 */
public final class Metrics {

    /** Milliseconds that requests took since the last reset. */
    public record Latency(long min, double avg, long max) {}

    /** Of what was recorded since the last reset; each -1 if nothing was. */
    public record Sizes(long last, long min, long max) {}

    private final boolean withMedians;
    private final List<Counters> owners = new CopyOnWriteArrayList<>();
    private final Map<Metric, Function<GaugeReadCache, Number>> gauges = new ConcurrentHashMap<>();
    private final Map<Metric, Function<GaugeReadCache, Map<String, Long>>> gaugesByKey = new ConcurrentHashMap<>();
    private final Map<Metric, Supplier<? extends Set<String>>> keys = new ConcurrentHashMap<>();
    private final Set<Metric> optional = ConcurrentHashMap.newKeySet();
    private final List<Supplier<List<Family>>> others = new CopyOnWriteArrayList<>();
    /** How many resets there were. Written under the lock of this object, behind {@link #lastResets}. */
    private volatile int resets;
    /** By metric: the number of the last reset that concerned it. */
    private final AtomicIntegerArray lastResets = new AtomicIntegerArray(Metric.values().length);

    public Metrics() {
        this(false);
    }

    /** @param withMedians plain summaries know their median too, as Prometheus shows it */
    public Metrics(boolean withMedians) {
        this.withMedians = withMedians;
    }

    /** True if percentiles of this metric are kept. */
    boolean hasPercentiles(Metric metric) {
        Metric.Kind kind = metric.kind();
        boolean summary = kind == Metric.Kind.SUMMARY || kind == Metric.Kind.SUMMARY_BY_KEY;
        return kind.hasPercentiles() || withMedians && summary;
    }

    /** Everything as families of Prometheus. */
    public List<Family> families() {
        List<Family> all = new Families(this).all();
        others.forEach(more -> all.addAll(more.get()));
        return all;
    }

    /** Adds families that are no metrics of the server. Asked on any thread. */
    public void alsoShow(Supplier<List<Family>> more) {
        others.add(more);
    }

    /** Counters for one thread, for the life of the server. */
    public Counters newCounters() {
        Counters counters = new Counters(this);
        owners.add(counters);
        return counters;
    }

    /** Registers who knows a gauge; a second one replaces the first. It is asked on any thread and must not block. */
    public void gauge(Metric gauge, Supplier<? extends Number> value) {
        gauge(gauge, value, number -> number);
    }

    /** One of several gauges that come from the same source: who reads all of them asks that once. */
    public <T> void gauge(Metric gauge, Supplier<T> source, Function<T, Number> value) {
        if (!gauge.kind().isGauge() || gauge.kind().isByKey()) {
            throw new IllegalArgumentException(gauge + " is no gauge");
        }
        gauges.put(gauge, reading -> value.apply(reading.of(source)));
    }

    /** Registers a gauge that has no value. As in ZooKeeper, the default provider omits it and Prometheus shows 0. */
    public void gaugeWithoutValue(Metric gauge) {
        gauge(gauge, () -> 0, unused -> null);
    }

    /** Registers a gauge that is omitted, also for Prometheus, while its source returns null. */
    public <T> void optionalGauge(Metric gauge, Supplier<T> source, Function<T, Number> value) {
        optional.add(gauge);
        gauge(gauge, source, known -> known == null ? null : value.apply(known));
    }

    boolean isRegistered(Metric gauge) {
        return gauges.containsKey(gauge) && !optional.contains(gauge);
    }

    /** A server that leaves a role takes the gauges of that role away. */
    public void removeGauge(Metric gauge) {
        gauges.remove(gauge);
        gaugesByKey.remove(gauge);
    }

    /** Registers who knows the values of a gauge that has keys. */
    public void gaugeByKey(Metric gauge, Supplier<Map<String, Long>> values) {
        gaugeByKey(gauge, values, byKey -> byKey);
    }

    /** The same from a source that gauges share. */
    public <T> void gaugeByKey(Metric gauge, Supplier<T> source, Function<T, Map<String, Long>> values) {
        if (gauge.kind() != Metric.Kind.GAUGE_BY_KEY) {
            throw new IllegalArgumentException(gauge + " is no gauge with keys");
        }
        gaugesByKey.put(gauge, reading -> values.apply(reading.of(source)));
    }

    /** Registers who knows keys of a metric that are shown even if nothing was recorded for them. Asked on any thread. */
    public void keys(Metric byKey, Supplier<? extends Set<String>> known) {
        if (!byKey.kind().isByKey() || byKey.kind().isGauge()) {
            throw new IllegalArgumentException(byKey + " is not recorded by key");
        }
        keys.put(byKey, known);
    }

    /** Everything that was counted begins anew, the keys that were seen stay; so do gauges. */
    public void reset() {
        reset(Metric.values());
    }

    /** As {@link #reset()}, for one of them. */
    public void reset(Metric counted) {
        reset(new Metric[] {counted});
    }

    private synchronized void reset(Metric[] which) {
        int number = resets + 1;
        for (Metric metric : which) {
            lastResets.set(metric.ordinal(), number);
        }
        resets = number;
    }

    int resets() {
        return resets;
    }

    int lastReset(Metric metric) {
        return lastResets.get(metric.ordinal());
    }

    public long counter(Metric counter) {
        return total(counter).sum();
    }

    public Latency latency() {
        Total latency = total(Metric.LATENCY);
        return new Latency(latency.min(), latency.avg(), latency.max());
    }

    public Sizes sizes(Metric summary) {
        Total total = total(summary);
        return total.count() == 0 ? new Sizes(-1, -1, -1) : new Sizes(total.last(), total.min(), total.max());
    }

    /** Each name with its value now: a Long, or a Double for what may be fractional. */
    public void forEach(BiConsumer<String, Number> visitor) {
        GaugeReadCache reading = new GaugeReadCache();
        for (Metric metric : Metric.values()) {
            String name = metric.shownAs();
            boolean percentiles = metric.kind().hasPercentiles(); // The medians for Prometheus must not change mntr.
            switch (metric.kind()) {
                case GAUGE, FRACTION, ROLE_GAUGE -> visitGauge(metric, reading, visitor);
                case GAUGE_BY_KEY ->
                    gaugeByKeyNow(metric, reading).forEach((key, value) -> visitor.accept(key + "_" + name, value));
                case COUNTER -> visitor.accept(name, total(metric).sum());
                case SUMMARY, DETAILED -> total(metric).visitAll(name, percentiles, visitor);
                case LATENCY -> total(metric).visitBounds(name, visitor);
                case SIZES -> total(metric).visitSizes(name, visitor);
                case COUNTER_BY_KEY ->
                    totalsByKey(metric).forEach((key, total) -> visitor.accept(key + "_" + name, total.sum()));
                case SUMMARY_BY_KEY, DETAILED_BY_KEY ->
                    totalsByKey(metric).forEach((key, total) -> total.visitAll(key + "_" + name, percentiles, visitor));
            }
        }
    }

    private void visitGauge(Metric metric, GaugeReadCache reading, BiConsumer<String, Number> visitor) {
        Number value = gaugeNow(metric, reading);
        if (value != null) {
            visitor.accept(metric.shownAs(), value);
        }
    }

    /** Null for a gauge of another role. */
    public Number gaugeNow(Metric metric) {
        return gaugeNow(metric, new GaugeReadCache());
    }

    Number gaugeNow(Metric metric, GaugeReadCache reading) {
        Function<GaugeReadCache, Number> value = gauges.get(metric);
        if (value != null) {
            return value.apply(reading);
        }
        return switch (metric.kind()) {
            case GAUGE -> 0L;
            case FRACTION -> 0.0;
            default -> null;
        };
    }

    public Map<String, Long> gaugeByKeyNow(Metric metric) {
        return gaugeByKeyNow(metric, new GaugeReadCache());
    }

    Map<String, Long> gaugeByKeyNow(Metric metric, GaugeReadCache reading) {
        Function<GaugeReadCache, Map<String, Long>> values = gaugesByKey.get(metric);
        return values == null ? Map.of() : values.apply(reading);
    }

    Total total(Metric metric) {
        Total total = new Total(hasPercentiles(metric));
        for (Counters owner : owners) {
            Series series = owner.of(metric);
            if (series != null) {
                total.add(series);
            }
        }
        return total;
    }

    Map<String, Total> totalsByKey(Metric metric) {
        Map<String, Total> totals = new TreeMap<>();
        Supplier<? extends Set<String>> known = keys.get(metric);
        if (known != null) {
            known.get().forEach(key -> totals.put(key, new Total(hasPercentiles(metric))));
        }
        for (Counters owner : owners) {
            owner.visitByKey(metric, (key, series) -> {
                Total total = totals.computeIfAbsent(key, absent -> new Total(hasPercentiles(metric)));
                if (series != null) {
                    total.add(series);
                }
            });
        }
        return totals;
    }
}
