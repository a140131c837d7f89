package io.paddock.benchmarks.faultreport;

import io.paddock.benchmarks.faultreport.Scenario.Trait;

/** What Paddock gains by a loss against ZooKeeper. Each guarantee explains only certain cells, and only up to a limit. */
enum Guarantee {
    /** A reconnect commits a marker, which waits for the running fsync and for its own. */
    G5("write order"),
    /** A server that is cut off mutes its connections and later closes them, whereas ZooKeeper serves stale reads. */
    G6("lock safety"),
    /** Time without a working leader does not count against a session, and a new leader adds a third of the timeout. */
    L6("live sessions");

    /** The name in the users' manual, which has no labels. */
    private final String plainName;

    Guarantee(String plainName) {
        this.plainName = plainName;
    }

    String plainName() {
        return plainName;
    }

    /** The largest loss that this guarantee explains in the cell, or 0. */
    double price(Cell cell) {
        return switch (this) {
            case G5 -> priceOfMarkers(cell);
            case G6 -> cell.row().has(Trait.ISOLATES) ? priceOfMuting(cell) : 0;
            case L6 -> cell.measure() == Measure.LOCK ? priceOfOutages(cell) : 0;
        };
    }

    private static double priceOfMarkers(Cell cell) {
        boolean isRequest = cell.measure() != Measure.LOCK && Measure.TIMES.contains(cell.measure());
        boolean reconnected = paddock(cell, Measure.BUSY_DISCONNECTED).median() > 0;
        return isRequest && reconnected ? 2 * cell.row().fsyncMs() / 1000.0 : 0;
    }

    /** ZooKeeper's figures give the length of the fault, so a slow recovery of Paddock cannot raise these limits. */
    private static double priceOfMuting(Cell cell) {
        double cutOffSeconds =
                Series.of(Measure.WRITER_WAIT, cell.zooKeeperRuns()).median();
        int timeout = Scenario.SHORT_SESSION_SECONDS;
        // ZooKeeper's library sleeps for 1 s after all servers have refused it.
        int retrySeconds = paddock(cell, Measure.BUSY_DISCONNECTED).median() > 0 ? 1 : 0;
        double limit = switch (cell.measure()) {
            case READER_WAIT, WRITER_WAIT -> cutOffSeconds + retrySeconds;
            case BUSY_DISCONNECTED, IDLE_DISCONNECTED -> cutOffSeconds > timeout / 3.0 ? Double.MAX_VALUE : 0;
            case WRITE_GAP, LOCK, EXPIRED, LOST, ELECTIONS, CPU -> 0;
        };
        return Math.max(0, limit - cell.zooKeeper().median());
    }

    /** Paddock's write gap is the length of one outage, and is judged in its own cell. */
    private static double priceOfOutages(Cell cell) {
        Scenario row = cell.row();
        double gap = paddock(cell, Measure.WRITE_GAP).median();
        double grace = paddock(cell, Measure.ELECTIONS).median() > 0 ? row.lockSessionSeconds() / 3.0 : 0;
        // The number of outages follows from the session, so a late lock cannot raise its own limit.
        double workingSeconds = row.periodSeconds() - gap;
        double outages = workingSeconds <= 0 ? 1 : Math.ceil((row.lockSessionSeconds() + grace) / workingSeconds);
        return outages * gap + grace;
    }

    private static Series paddock(Cell cell, Measure measure) {
        return Series.of(measure, cell.paddockRuns());
    }
}
