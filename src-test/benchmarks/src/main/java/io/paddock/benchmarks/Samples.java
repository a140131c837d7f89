package io.paddock.benchmarks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Values of one quantity, one for each round and server. Owned by the workload that collects them. */
final class Samples {

    private final Map<Contender, List<Double>> values = new EnumMap<>(Contender.class);
    private final Map<Contender, Integer> disturbedRounds = new EnumMap<>(Contender.class);

    void add(Contender contender, double value) {
        values.computeIfAbsent(contender, key -> new ArrayList<>()).add(value);
    }

    /** NaN without a value. */
    double median(Contender contender) {
        List<Double> sorted = new ArrayList<>(values.getOrDefault(contender, List.of()));
        if (sorted.isEmpty()) {
            return Double.NaN;
        }
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    double mean(Contender contender) {
        return values.get(contender).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }

    void markDisturbedRound(Contender contender) {
        disturbedRounds.merge(contender, 1, Integer::sum);
    }

    /** Returns the median, the lowest and highest of several rounds, and a "!" for each disturbed round. */
    String summary(Contender contender) {
        double median = median(contender);
        String text = Figure.number(median);
        if (!Double.isFinite(median)) {
            return text;
        }
        List<Double> rounds = values.get(contender);
        if (rounds.size() > 1) {
            text += " (" + Figure.number(Collections.min(rounds)) + " to " + Figure.number(Collections.max(rounds))
                    + ")";
        }
        return text + "!".repeat(disturbedRounds.getOrDefault(contender, 0));
    }

    Figure figure(String work, String quantity) {
        return new Figure(work, quantity, this);
    }
}
