package io.paddock.benchmarks;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/**
 * One number of each server.
 *
 * @param work what the servers had to do
 * @param quantity what was measured, with its unit
 * @param samples the values of all rounds
 */
public record Figure(String work, String quantity, Samples samples) {

    double paddock() {
        return samples.median(Contender.PADDOCK);
    }

    double ratioTo(Contender contender) {
        return paddock() / samples.median(contender);
    }

    /** Rounds to three significant digits, and at most three decimals. */
    public static String number(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
        double size = rounded.abs().doubleValue();
        int decimals = size >= 100 || size == 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", rounded);
    }
}
