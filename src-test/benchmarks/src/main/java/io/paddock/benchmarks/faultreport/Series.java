package io.paddock.benchmarks.faultreport;

import java.util.List;

/** The values of one measure in several runs, in ascending order. */
record Series(Measure measure, List<Double> values) {

    static Series of(Measure measure, List<RunResult> runs) {
        return new Series(
                measure,
                runs.stream().map(run -> run.values().get(measure)).sorted().toList());
    }

    double median() {
        return (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
    }

    double worst() {
        return values.get(values.size() - 1);
    }

    boolean hasFailure() {
        return measure.isFailure(worst());
    }

    /** Counts the pairs of one run from each series in which this series has the higher value. */
    long pairsAbove(Series other) {
        return values.stream()
                .mapToLong(
                        own -> other.values.stream().filter(each -> own > each).count())
                .sum();
    }

    String format(boolean withRange) {
        if (values.isEmpty()) {
            return "-";
        }
        String range = " (" + measure.format(values.get(0)) + "-" + measure.format(worst()) + ")";
        return measure.format(median()) + (withRange && values.get(0) < worst() ? range : "");
    }
}
