package io.paddock.server.serving;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Returns true for a percentage of its calls, evenly spread. All event loops can share one, so that the total is rounded only once. */
public final class Percentage implements BooleanSupplier {

    private final int percent;
    /** Starts at 50, so that the total is rounded to the nearest integer. */
    private final AtomicLong sum = new AtomicLong(50);

    public Percentage(int percent) {
        this.percent = percent;
    }

    @Override
    public boolean getAsBoolean() {
        return sum.addAndGet(percent) % 100 < percent;
    }
}
