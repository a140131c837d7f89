package io.paddock.benchmarks.faultreport;

import io.paddock.benchmarks.faultreport.Scenario.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the runs of both products in one row and one column. The mark depends only on the order of the values. The size of a loss and its
 * explanation decide whether the matrix fails, and never change the mark.
 */
record Cell(Scenario row, Measure measure, List<RunResult> zooKeeperRuns, List<RunResult> paddockRuns) {

    /** The product that loses a cell loses this many pairs of runs for each pair that it wins. */
    private static final int ODDS = 9;

    enum Mark {
        BETTER,
        EQUAL,
        WORSE
    }

    Series zooKeeper() {
        return Series.of(measure, zooKeeperRuns);
    }

    Series paddock() {
        return Series.of(measure, paddockRuns);
    }

    Mark mark() {
        if (onlyPaddockFails() || loses(paddock(), zooKeeper())) {
            return Mark.WORSE;
        }
        return loses(zooKeeper(), paddock()) ? Mark.BETTER : Mark.EQUAL;
    }

    private static boolean loses(Series one, Series other) {
        return one.median() > other.median() && one.pairsAbove(other) >= ODDS * other.pairsAbove(one);
    }

    boolean onlyPaddockFails() {
        return paddock().hasFailure() && !zooKeeper().hasFailure();
    }

    /** Rounded, so that floating-point error cannot push a difference over a limit. */
    double loss() {
        double own = onlyPaddockFails() ? paddock().worst() : paddock().median();
        return Math.rint(100 * (own - zooKeeper().median())) / 100;
    }

    boolean isMaterial() {
        return loss() > measure.smallLoss();
    }

    /** Nothing explains an endless wait or a broken requirement. */
    Optional<Guarantee> explanation() {
        if (breaksRequirement()) {
            return Optional.empty();
        }
        return Stream.of(Guarantee.values())
                .filter(guarantee -> loss() < Measure.NEVER && loss() <= guarantee.price(this) + measure.smallLoss())
                .findFirst();
    }

    boolean isUnexplainedLoss() {
        return breaksRequirement()
                || (mark() == Mark.WORSE && isMaterial() && explanation().isEmpty());
    }

    /** Paddock must not lose more sessions than ZooKeeper, and a short drop must disconnect no client. Both hold whatever the mark is. */
    private boolean breaksRequirement() {
        return switch (measure) {
            case EXPIRED, LOST -> loss() > 0;
            case BUSY_DISCONNECTED, IDLE_DISCONNECTED ->
                row.has(Trait.SHORT_DROPS) && paddock().worst() > 0;
            case WRITE_GAP, WRITER_WAIT, READER_WAIT, LOCK, ELECTIONS, CPU -> false;
        };
    }
}
