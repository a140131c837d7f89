package io.paddock.server.runtime.threads;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.StepListener;
import io.paddock.server.replica.leader.Sequencer;
import io.paddock.server.replica.stream.Applied;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Measures the steps (the iterations of the replica thread's loop), mostly under the metric names of ZooKeeper's request processors. Owned
 * by the replica thread.
 */
final class StepMeter implements StepListener {

    private final Counters counters;
    private final Supplier<Replica> replica;
    private long stepStartNanos;
    private long applyStartNanos;

    /** The leader's totals of queued and removed changes, as of the previous call of {@link #onApplied}. */
    private long changesQueued;

    private long changesRemoved;

    StepMeter(Counters counters, Supplier<Replica> replica) {
        this.counters = counters;
        this.replica = replica;
    }

    void onStepStart(long nowNanos) {
        stepStartNanos = nowNanos;
    }

    @Override
    public void onTaken(ReplicaInput.Requests batch) {
        counters.record(Metric.PREP_PROCESSOR_QUEUE_TIME_MS, ms(stepStartNanos - batch.postedNanos()));
    }

    @Override
    public void onPrepared(int submissions) {
        counters.add(Metric.PREP_PROCESSOR_REQUEST_QUEUED, submissions);
        counters.record(Metric.PREP_PROCESSOR_QUEUE_SIZE, submissions);
        counters.record(Metric.PREP_PROCESS_TIME, ms(System.nanoTime() - stepStartNanos));
    }

    @Override
    public void onApplyStart() {
        applyStartNanos = System.nanoTime();
    }

    @Override
    public void onDeferralEnded(long deferredMs) {
        counters.record(Metric.APPLY_DEFERRED_TIME_MS, deferredMs);
    }

    @Override
    public void onApplied(Applied applied) {
        long tookMs = ms(System.nanoTime() - applyStartNanos);
        counters.add(Metric.REQUEST_COMMIT_QUEUED, applied.answerCount());
        counters.record(Metric.WRITE_COMMIT_PROC_ISSUED, applied.answerCount());
        counters.record(Metric.WRITE_BATCH_TIME_IN_COMMIT_PROCESSOR, tookMs);
        counters.record(Metric.COMMIT_PROCESS_TIME, tookMs);
        Sequencer leader = replica.get().clients().sequencer();
        long queued = leader == null ? 0 : leader.proposed().queued();
        long removed = leader == null ? 0 : leader.proposed().removed();
        counters.add(Metric.OUTSTANDING_CHANGES_QUEUED, increase(changesQueued, queued));
        counters.add(Metric.OUTSTANDING_CHANGES_REMOVED, increase(changesRemoved, removed));
        changesQueued = queued;
        changesRemoved = removed;
    }

    /** Returns the increase of a total. The totals restart from 0 with each role change, and after a restore. */
    private static long increase(long before, long now) {
        return now < before ? now : now - before;
    }

    private static long ms(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
}
