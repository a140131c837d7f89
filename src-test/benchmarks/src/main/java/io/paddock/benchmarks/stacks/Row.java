package io.paddock.benchmarks.stacks;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * One job, as each stack does it.
 *
 * @param size the usual size; the benchmark also runs ten times that
 * @param unit what the size counts
 * @param zookeeper null if Curator and ZooKeeper have no counterpart
 * @param fsyncs the fsyncs that a step must wait for one after another, by size
 */
record Row(String name, int size, String unit, Job paddock, Job zookeeper, IntUnaryOperator fsyncs) {

    /** Prepares the job, which is not measured. */
    interface Job {
        Load prepare(Fixture fixture) throws Exception;
    }

    interface Step {
        void run() throws Exception;
    }

    /**
     * @param workers the step that each thread repeats
     * @param reset null, or what must precede each step and is not measured
     */
    record Load(List<Step> workers, Step reset) {

        static Load repeat(Step step) {
            return new Load(List.of(step), null);
        }

        static Load after(Step reset, Step step) {
            return new Load(List.of(step), reset);
        }
    }

    Row(String name, int size, String unit, Job paddock, Job zookeeper) {
        this(name, size, unit, paddock, zookeeper, any -> 0);
    }

    Row withFsyncs(int count) {
        return withFsyncs(any -> count);
    }

    Row withFsyncs(IntUnaryOperator bySize) {
        return new Row(name, size, unit, paddock, zookeeper, bySize);
    }
}
