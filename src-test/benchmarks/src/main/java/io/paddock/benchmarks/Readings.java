package io.paddock.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The samples of all quantities of one workload. The quantities are in the order of their first samples. Owned by the
 * workload.
 */
final class Readings {

    private final Map<String, Samples> samples = new LinkedHashMap<>();

    /** Adds the value of one round. */
    void add(Contender contender, String quantity, double value) {
        samples.computeIfAbsent(quantity, key -> new Samples()).add(contender, value);
    }

    /** Call after the round's values are added. Adds the CPU use of other processes, and marks the values if it was too high. */
    void endRound(Contender contender, double othersPercent) {
        add(contender, OtherProcesses.ROW, othersPercent);
        if (OtherProcesses.disturbs(othersPercent)) {
            samples.values().forEach(values -> values.markDisturbedRound(contender));
        }
    }

    double mean(Contender contender, String quantity) {
        return samples.get(quantity).mean(contender);
    }

    List<Figure> figures(String work) {
        List<Figure> figures = new ArrayList<>();
        samples.forEach((quantity, values) -> figures.add(values.figure(work, quantity)));
        return figures;
    }
}
