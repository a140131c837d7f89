package io.paddock.benchmarks.report;

import io.paddock.benchmarks.Figure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/** Judges a run with {@code --servers paddock,other}. Exits with 1 if this build is slower, and with 2 if the machine was too busy to tell. */
public final class ReleaseComparison {
    private static final double RATIO_MIN = 0.9;

    enum Verdict {
        PASSED,
        SLOWER,
        DISTURBED
    }

    private ReleaseComparison() {}

    public static void run(String[] args) throws IOException {
        if (args.length != 1) {
            System.err.println("Usage: src-test/benchmarks/run judge-release RESULTS");
            System.exit(2);
        }
        Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
        Rates.read(Path.of(args[0]), "other").forEach((workload, rates) -> {
            Verdict verdict = judge(rates);
            verdicts.add(verdict);
            System.out.println(verdict + " " + workload + ": " + Figure.number(rates.ratio())
                    + " x the release's rate, and " + Figure.number(rates.meanRatio()) + " x its mean");
        });
        if (verdicts.contains(Verdict.SLOWER)) {
            System.exit(1);
        }
        if (verdicts.contains(Verdict.DISTURBED)) {
            System.err.println("Error: other processes disturbed the comparison; run it again on an idle machine");
            System.exit(2);
        }
    }

    /**
     * The medians and the means decide, because only the means show a stall that most rounds miss. Among many rounds, the ranges of two
     * builds overlap even if one build is much slower.
     */
    static Verdict judge(Rates rates) {
        int disturbed =
                Math.max(rates.paddock().disturbedRounds(), rates.baseline().disturbedRounds());
        boolean loses = Math.min(rates.ratio(), rates.meanRatio()) < RATIO_MIN;
        // One disturbed round hardly moves a median, but it must not be the cause of a failure.
        if (disturbed > (loses ? 0 : 1)) {
            return Verdict.DISTURBED;
        }
        return loses ? Verdict.SLOWER : Verdict.PASSED;
    }
}
