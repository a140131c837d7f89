package io.paddock.benchmarks.faultreport;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of one row on one product, with a value for each measure. */
public record RunResult(Id id, Map<Measure, Double> values) {

    static final int CPU_PERCENT_MAX = 75;

    public record Id(String row, String product, int number) {
        @Override
        public String toString() {
            return row + ", " + product + ", run " + number;
        }
    }

    /** The times of such a run describe the machine rather than the product. */
    boolean wasOverloaded() {
        return values.get(Measure.CPU) > CPU_PERCENT_MAX;
    }

    @Override
    public String toString() {
        return Stream.of(Measure.values())
                .map(measure -> measure.name().toLowerCase(Locale.ROOT) + "=" + measure.format(values.get(measure)))
                .collect(Collectors.joining(" ", id + ": ", ""));
    }
}
