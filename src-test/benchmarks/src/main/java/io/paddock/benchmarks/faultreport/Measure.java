package io.paddock.benchmarks.faultreport;

import java.util.List;
import java.util.Locale;

/** A column of the fault matrix. Lower values are better. */
public enum Measure {
    WRITE_GAP("Write gap, s"),
    WRITER_WAIT("Slowest write, s"),
    READER_WAIT("Slowest read, s"),
    LOCK("Lock freed, s"),
    BUSY_DISCONNECTED("Busy clients disconnected"),
    IDLE_DISCONNECTED("Idle clients disconnected"),
    EXPIRED("Expired"),
    LOST("Curator LOST"),
    ELECTIONS("Elections"),
    CPU("CPU, %");

    /** A wait that had not ended at the row's limit. */
    public static final double NEVER = Double.POSITIVE_INFINITY;

    static final List<Measure> TIMES = List.of(WRITE_GAP, WRITER_WAIT, READER_WAIT, LOCK);

    private final String heading;

    Measure(String heading) {
        this.heading = heading;
    }

    String heading() {
        return heading;
    }

    /** Only what clients notice is compared. */
    boolean isCompared() {
        return this != ELECTIONS && this != CPU;
    }

    /** A loss up to this size is marked like any other, but needs no explanation. Chance alone causes such differences. */
    double smallLoss() {
        return switch (this) {
            case WRITE_GAP -> 0.5; // The interval between requests.
            case WRITER_WAIT, READER_WAIT -> 1; // The random delay before ZooKeeper's client reconnects.
            case LOCK -> 2; // Sessions expire at ticks.
            case BUSY_DISCONNECTED, IDLE_DISCONNECTED, EXPIRED, LOST, ELECTIONS, CPU -> 0;
        };
    }

    /** True for a lost session and an endless wait, which matter even in a single run. */
    boolean isFailure(double value) {
        return (this == EXPIRED || this == LOST) ? value > 0 : value == NEVER;
    }

    String format(double value) {
        return value == NEVER
                ? "never"
                : String.format(Locale.ROOT, (TIMES.contains(this) || value % 1 != 0) ? "%.1f" : "%.0f", value);
    }

    static double parse(String text) {
        return text.equals("never") ? NEVER : Double.parseDouble(text);
    }
}
