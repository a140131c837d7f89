package io.paddock.server.replica;

import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs a {@link Replica} in steps, in the same way for a standalone server, an ensemble and the simulator. A step:
 *
 * <ol>
 *   <li>passes a bounded number of inputs to the replica, and a tick if one is due;
 *   <li>hands all new proposals to the log as one batch;
 *   <li>applies all commits under a single acquisition of the tree lock, and notifies the client event loops once.
 * </ol>
 *
 * <p><b>Deferred apply.</b> If readers hold the tree lock, the driver leaves the commits to a later step. Otherwise one client that lists a
 * million children would stall the log and the other servers. {@link Replica#mayApplyLater} decides when deferring is safe.
 *
 * <p><b>Idle servers.</b> After a tick, an idle replica says for how long further ticks would do nothing ({@link Replica#idleMs}). The caller
 * sleeps through those ticks. Any input ends the sleep, and a tick follows the input within the usual interval.
 *
 * <p>Deterministic: the caller supplies the inputs, the time and the lock. Owned by the replica thread.
 */
public final class ReplicaDriver {

    /** The replica's environment. The driver calls it only inside a step. */
    public interface Host {

        /** Writes the proposals to the log, and takes ownership of the list. Completion arrives as {@link ReplicaInput.LogSynced}. */
        void log(List<Proposal> proposals);

        /** Notifies the client event loops that the {@code Applied} stream may have grown. */
        void wakeClientLoops();

        /** True if the given term is the current one. A term is an uninterrupted period in which the server serves its clients. */
        boolean accepts(long term);
    }

    /** The maximum number of inputs per step, so that a flood of inputs does not keep commits from being applied. */
    static final int STEP_INPUTS_MAX = 512;

    /** A step reads no further input after proposing this many bytes, because no proposal is sent before the step ends. */
    static final long STEP_BYTES = 4 << 20;

    /**
     * A step reads no further input after this many client requests. The log can then write their proposals while the next step prepares
     * more.
     */
    static final int STEP_SUBMISSIONS = 128;

    /** The longest time that shutdown waits for outstanding proposals. A leader without followers would otherwise wait forever. */
    static final long DRAIN_MS = 5_000;

    /**
     * Applying commits is deferred for at most {@code tickTime} divided by this number. Event loops that wait for the tree lock cannot
     * report their clients' heartbeats, so a longer delay could expire sessions.
     */
    private static final int DEFERRALS_PER_TICK_TIME = 10;

    private static final int TICKS_PER_TICK_TIME = 20;

    private final long tickIntervalMs;
    private final long deferralMsMax;
    private final TreeLock treeLock;
    private final Host host;
    private final StepListener listener;

    private Replica replica;
    private long nowMs;
    private long nextTickMs = Long.MIN_VALUE;

    /** True if the last step has run a tick, and has changed nothing after that tick. */
    private boolean endedWithTick;

    /** When the caller plans to run the next step. Later than {@link #nextTickMs} only while the caller skips ticks. */
    private long wakeMs = Long.MIN_VALUE;

    private long tickDelayMs;

    /** The proposals that have not been handed to the log yet. */
    private List<Proposal> appends = new ArrayList<>();

    /** The size of the proposals that were appended in the current step. */
    private long appendedBytes;

    private boolean deferring;
    private long deferringSinceMs;

    private boolean stopping;
    private long stopDeadlineMs;

    /**
     * Call {@link #drive} before the first step.
     *
     * @param tickTimeMs the tickTime of the configuration
     * @param tickIntervalMs time between two calls of {@link Replica#onTick}; see {@link #tickIntervalMs}
     */
    public ReplicaDriver(int tickTimeMs, long tickIntervalMs, TreeLock treeLock, Host host, StepListener listener) {
        this.tickIntervalMs = tickIntervalMs;
        this.deferralMsMax = tickTimeMs / DEFERRALS_PER_TICK_TIME;
        this.treeLock = treeLock;
        this.host = host;
        this.listener = listener;
    }

    /** Returns the interval in ms at which a replica needs a tick. */
    public static long tickIntervalMs(int tickTimeMs, boolean inEnsemble) {
        long intervalMs = Math.max(1, tickTimeMs / TICKS_PER_TICK_TIME);
        return inEnsemble ? Math.min(intervalMs, ZabOptions.CHECK_INTERVAL_MS) : intervalMs;
    }

    /** Sets the replica. A previous replica must have no transaction in flight. */
    public void drive(Replica newReplica) {
        replica = newReplica;
    }

    public Replica replica() {
        return replica;
    }

    /**
     * Runs one step. The caller runs the next one when an input is waiting, and at the time of {@link #planSleep} at the latest.
     *
     * @param inputs removes and returns the oldest input, or returns null if there is none; the step may leave inputs for the next step
     * @param monotonicMs the clock for ticks and for timeouts between servers
     * @param sessionMs the monotonic clock for the expiry of sessions and znodes; differs from {@code monotonicMs} only in tests
     * @param wallMs the wall clock, for transactions
     */
    public void step(Supplier<ReplicaInput> inputs, long monotonicMs, long sessionMs, long wallMs) {
        nowMs = monotonicMs;
        replica.at(monotonicMs, sessionMs, wallMs);
        if (wakeMs > nextTickMs) {
            replica.onIdleUntil(Math.min(nowMs, wakeMs));
        }
        processInputs(inputs);
        endedWithTick = nowMs >= nextTickMs;
        if (endedWithTick) {
            tickDelayMs = nextTickMs == Long.MIN_VALUE ? 0 : Math.max(0, nowMs - Math.max(nextTickMs, wakeMs));
            nextTickMs = nowMs + tickIntervalMs;
            replica.onTick();
        }
        wakeMs = nextTickMs;
        replica.onStepEnd();
        flushAppends();
        if (replica.hasNews()) {
            endedWithTick = false;
            applyOrDefer();
        }
    }

    /**
     * Call after a step. Returns the time at which the next step must run if no input arrives, on the monotonic clock. A step that has
     * outlasted the tick interval is followed by a tick at once, so that {@link #tickDelayMs} shows the whole stall.
     */
    public long planSleep(long monotonicMs) {
        wakeMs = monotonicMs < nextTickMs ? idleUntilMs() : nextTickMs;
        return wakeMs;
    }

    /** Returns the time of the first tick that can have an effect if no input arrives. */
    public long idleUntilMs() {
        return endedWithTick ? Math.max(nextTickMs, nowMs + replica.idleMs()) : nextTickMs;
    }

    /** Returns how much later than planned the last tick began. */
    public long tickDelayMs() {
        return tickDelayMs;
    }

    /** When the next tick is due, on the monotonic clock. Valid after the first step. */
    public long nextTickMs() {
        return nextTickMs;
    }

    /** True if a {@link ReplicaInput.Stop} was processed, and the earlier writes have been applied or have timed out. */
    public boolean isStopped() {
        return stopping && (replica.outstanding() == 0 || nowMs > stopDeadlineMs);
    }

    private void processInputs(Supplier<ReplicaInput> inputs) {
        appendedBytes = 0;
        int submissions = 0;
        boolean hasCommits = false;
        for (int i = 0;
                !hasCommits && i < STEP_INPUTS_MAX && appendedBytes < STEP_BYTES && submissions < STEP_SUBMISSIONS;
                i++) {
            ReplicaInput input = inputs.get();
            if (input == null) {
                break;
            }
            switch (input) {
                case ReplicaInput.Requests batch -> {
                    submissions += batch.submissions().size();
                    processBatch(batch);
                }
                case ReplicaInput.LogSynced synced -> {
                    replica.onLogSynced(synced.zxid());
                    // Finish the step now, so that the clients of the committed writes get their responses before the
                    // remaining requests are prepared.
                    hasCommits = replica.hasNews();
                }
                case ReplicaInput.Event event -> event.action().run();
                case ReplicaInput.Stop _ -> {
                    stopping = true;
                    stopDeadlineMs = nowMs + DRAIN_MS;
                    replica.onStopping();
                }
            }
        }
        if (submissions > 0) {
            listener.onPrepared(submissions);
        }
    }

    private void processBatch(ReplicaInput.Requests batch) {
        listener.onTaken(batch);
        if (!stopping && host.accepts(batch.term())) {
            batch.submissions().forEach(this::submit);
        }
    }

    private void submit(Submission submission) {
        switch (submission) {
            case Submission.Write write -> replica.clients().onWrite(write.request(), write.connection());
            case Submission.Touched touched -> {
                for (int i = 0; i < touched.sessionIds().size(); i++) {
                    replica.clients()
                            .onTouched(
                                    touched.sessionIds().get(i),
                                    touched.heardMs().get(i));
                }
            }
            case Submission.OpenSession open -> replica.clients().onOpenSession(open.connection(), open.timeoutMs());
            case Submission.ResumeSession resume ->
                replica.clients().onResumeSession(resume.connection(), resume.sessionId(), resume.timeoutMs());
        }
    }

    private void applyOrDefer() {
        listener.onApplyStart();
        long deferredMs = deferring ? nowMs - deferringSinceMs : 0;
        if (deferredMs >= deferralMsMax || !replica.mayApplyLater()) {
            treeLock.lockExclusive();
        } else if (!treeLock.tryLockExclusive()) {
            if (!deferring) {
                deferring = true;
                deferringSinceMs = nowMs;
            }
            listener.onApplyDeferred();
            return;
        }
        changeAndUnlock(replica::applyCommitted);
        listener.onApplied(replica.tail());
    }

    /** Changes the tree in the middle of a step, after waiting for all readers. Implements {@link PeerWorld#runExclusive}. */
    public void runExclusive(Runnable change) {
        treeLock.lockExclusive();
        changeAndUnlock(change);
    }

    private void changeAndUnlock(Runnable change) {
        endedWithTick = false;
        try {
            change.run();
        } finally {
            treeLock.unlockExclusive();
        }
        host.wakeClientLoops();
        if (deferring) {
            deferring = false;
            listener.onDeferralEnded(nowMs - deferringSinceMs);
        }
    }

    /** Adds a proposal to the batch that the log gets in this step. Implements {@link PeerWorld#append}. */
    public void append(Proposal proposal) {
        appends.add(proposal);
        appendedBytes += proposal.bytes();
    }

    /** Hands the batch to the log now, so that the next disk operation is ordered after it. */
    public void flushAppends() {
        if (!appends.isEmpty()) {
            host.log(appends);
            appends = new ArrayList<>();
        }
    }
}
