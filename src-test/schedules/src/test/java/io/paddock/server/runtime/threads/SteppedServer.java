package io.paddock.server.runtime.threads;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.StepListener;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.serving.ServingOptions;
import io.paddock.server.serving.ServingPeriod;
import io.paddock.server.serving.ServingPeriods;
import io.paddock.server.session.EverybodyMay;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardSettings;
import io.paddock.server.session.SilentMeter;
import io.paddock.server.session.Term;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.pipeline.ServingMode;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * A standalone server with the production replica, tree lock, stream and shards, but without threads of its own. The caller runs the steps of
 * the replica and the bursts of each event loop, on threads that a model checker schedules. The clock does not advance.
 */
final class SteppedServer implements ReplicaDriver.Host, ServingPeriods.Host, InlineSteps.Host, StepListener {

    static final Path A = Path.of("/a");
    static final Path B = Path.of("/b");

    /** So long that a deferred apply never times out. */
    private static final int TICK_MS = 100_000;

    /** An event loop with one client. It sleeps until the replica wakes it or its client sends something. */
    static final class Loop {
        final SessionShard shard;
        final RecordingClient client;
        private volatile boolean woken;

        private Loop(SessionShard shard) {
            this.shard = shard;
            this.client = new RecordingClient(shard);
        }

        void burst() {
            woken = false;
            shard.endOfBurst();
        }
    }

    final TreeReadWriteLock gate = new TreeReadWriteLock();
    private final Queue<ReplicaInput> inputs = new ConcurrentLinkedQueue<>();
    private final Queue<Long> unsynced = new ArrayDeque<>();
    private final ReplicaDriver driver = new ReplicaDriver(TICK_MS, TICK_MS, gate, this, this);
    /** Runs nothing until a test lends it the replica. */
    final InlineSteps inline = new InlineSteps(driver, gate, this);

    private final List<Loop> loops = new ArrayList<>();
    private final ServingPeriods periods;
    private final int loopCount;
    private final Semaphore wakeUps = new Semaphore(0);
    private boolean deferring;

    /** What an inline step throws, or null. */
    RuntimeException stepFailure;

    /** The znodes {@link #A} and {@link #B} have the value 0, and each loop's client has a session. */
    SteppedServer(int loopCount) {
        this.loopCount = loopCount;
        Tree tree = new Tree(8);
        for (Path path : List.of(A, B)) {
            tree.create(path, RecordingClient.bytes(0), Acl.OPEN, 0, -1, 0, 0);
        }
        driver.drive(Replica.standalone(
                tree,
                new AccessRules(AuthOptions.DEFAULT),
                PrepareOptions.DEFAULT,
                new ReplicaOptions(1, TICK_MS, 60_000, 10_000, 0, true),
                driver::append,
                ReplicaListener.NONE,
                Beginning.at(1, 1)));
        gate.wakeWriterBy(wakeUps::release);
        periods = new ServingPeriods(new ServingOptions(true, false, TICK_MS), gate, loopCount, this, 1);
        periods.start(driver.replica());
        loops.forEach(Loop::burst);
        settle();
    }

    Loop loop(int index) {
        return loops.get(index);
    }

    void step() {
        driver.step(inputs::poll, 1, 1, 1);
    }

    @Override
    public void step(Supplier<ReplicaInput> from, long nowNanos) {
        if (stepFailure != null) {
            throw stepFailure;
        }
        driver.step(from, 1, 1, 1);
    }

    @Override
    public long nanos() {
        return 1_000_000;
    }

    @Override
    public boolean hasQueuedInputs() {
        return !inputs.isEmpty();
    }

    /** As the log thread does. Returns true if the calling thread has run the step. */
    boolean reportOneAsDurable() {
        return runOrQueue(new ReplicaInput.LogSynced(unsynced.remove()));
    }

    private boolean runOrQueue(ReplicaInput input) {
        boolean ran = inline.tryRun(input);
        if (!ran) {
            inputs.add(input);
        }
        return ran;
    }

    /** The log reports one more transaction as durable, and the replica tries to apply it. */
    void commitOne() {
        inputs.add(new ReplicaInput.LogSynced(unsynced.remove()));
        step();
    }

    /** Lets the replica take what the loop's client has sent, without committing it. */
    void propose(Loop loop) {
        loop.burst();
        step();
    }

    /** If readers kept the replica from applying its commits, sleeps until one of them wakes it, as the replica thread does. */
    void finishApply() {
        while (deferring) {
            wakeUps.acquireUninterruptibly();
            step();
        }
    }

    @Override
    public void onApplyDeferred() {
        deferring = true;
    }

    @Override
    public void onDeferralEnded(long deferredMs) {
        deferring = false;
    }

    /** Runs only what has an input or was woken, until nothing has. So a lost wake-up leaves a response or an event missing. */
    void settle() {
        boolean busy = true;
        while (busy) {
            busy = !inputs.isEmpty() || !unsynced.isEmpty();
            if (!unsynced.isEmpty()) {
                commitOne();
            } else if (!inputs.isEmpty()) {
                step();
            }
            for (Loop loop : loops) {
                if (loop.woken || loop.shard.isOverloaded()) {
                    busy = true;
                    loop.burst();
                }
            }
        }
    }

    @Override
    public void log(List<Proposal> proposals) {
        proposals.forEach(proposal -> unsynced.add(proposal.zxid()));
    }

    @Override
    public void wakeClientLoops() {
        periods.onApplied();
    }

    @Override
    public boolean accepts(long period) {
        return true;
    }

    @Override
    public void serve(ServingPeriod period) {
        for (int i = 0; i < loopCount; i++) {
            Term term = period.forNextLoop(batch -> runOrQueue(new ReplicaInput.Requests(batch, period.number(), 0)));
            loops.add(new Loop(new ShardSettings()
                    .mode(ServingMode.ENSEMBLE)
                    .shard(
                            term,
                            new AccessRules(AuthOptions.DEFAULT),
                            new EverybodyMay(),
                            new StoppedClock(),
                            new SilentMeter())));
        }
    }

    @Override
    public void wake() {
        inputs.add(new ReplicaInput.Event(() -> {}));
    }

    @Override
    public void wake(Applied batch) {
        for (Loop loop : loops) {
            if (loop.shard.wakeFilter().matches(batch)) {
                loop.woken = true;
            }
        }
    }

    @Override
    public void stopServing(boolean finish) {
        throw new AssertionError("the serving period ended");
    }

    @Override
    public void pauseAccepting() {}

    @Override
    public void resumeAccepting() {}

    @Override
    public void onClosingAll(CloseReason reason) {}

    private static final class StoppedClock implements ShardClock {
        @Override
        public long nowMs() {
            return 1;
        }

        @Override
        public long nanos() {
            return 1_000_000;
        }

        @Override
        public long wallMs() {
            return 1;
        }
    }
}
