package io.paddock.server.runtime.threads;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.paddock.server.journal.ServerEvent.Paused;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.Submission;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The thread that owns the {@link Replica}, which holds this server's tree and runs the replication protocol. The thread waits for inputs
 * or the next timer tick, reads the clocks, and runs a step of the {@link ReplicaDriver}. A step processes the queued inputs, passes new
 * proposals to the log, and applies commits. In an ensemble, the thread also runs the I/O of the connections to the other servers, between
 * steps. On a standalone server, other threads may run {@link InlineSteps} while this thread sleeps.
 *
 * <p>Any thread may call a method unless its comment says otherwise.
 */
public final class ReplicaThread {

    private static final String NAME = Paused.REPLICA;
    private static final long FOREVER_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long STOP_TIMEOUT_MS = 10_000;

    private final WaitStrategy waiting;
    private final Mailbox<ReplicaInput> mailbox;
    private final Thread thread;
    private final ServerClock clock;
    private final TreeReadWriteLock treeLock;
    private final FailureHandler onFailure;
    private final Counters counters;
    private final StepMeter meter;
    private final ReplicaDriver driver;
    private final InlineSteps inline;

    /** False in an ensemble, where a step writes to sockets that only this thread may use. */
    private final boolean lendsReplica;

    // Set before the start.
    private Consumer<List<Proposal>> log;
    private Runnable wakeLoops;
    private LongPredicate acceptsPeriod = period -> false;
    private final List<Runnable> afterStep = new ArrayList<>();
    private final List<Runnable> afterTick = new ArrayList<>();

    private volatile SpaceUsage space = new SpaceUsage(0, Capacity.UNLIMITED, null);

    private volatile boolean acceptsKeeperWrites = true;

    private volatile boolean started;

    /** Set by {@link #stop}, possibly before the start. */
    private volatile boolean stopRequested;

    /** Set after a failure: the outstanding proposals will never be on disk. */
    private volatile boolean abandoned;

    /** Counted down after the last step. The thread then only runs the I/O of its connections. */
    private final CountDownLatch stepsStopped = new CountDownLatch(1);

    /**
     * Creates the thread of a server, without starting it.
     *
     * @param clock the clock for the expiry of sessions and znodes
     * @param counters the counters that only this thread updates
     * @param loop the event loop of the connections to other servers; null on a standalone server
     */
    public ReplicaThread(
            int tickMs,
            long tickIntervalMs,
            ServerClock clock,
            TreeReadWriteLock treeLock,
            Counters counters,
            FailureHandler onFailure,
            PeerLoop loop) {
        this.clock = clock;
        this.treeLock = treeLock;
        this.counters = counters;
        this.onFailure = onFailure;
        this.waiting = loop == null ? new ParkingWait() : new PeerLoopWait(loop);
        this.thread = loop == null ? new Thread(this::run, NAME) : loop.newDriver(NAME, this::run);
        this.mailbox = new Mailbox<>(waiting);
        this.meter = new StepMeter(counters, this::replica);
        Host host = new Host();
        this.driver = new ReplicaDriver(tickMs, tickIntervalMs, treeLock, host, meter);
        this.inline = new InlineSteps(driver, treeLock, host);
        this.lendsReplica = loop == null;
        treeLock.wakeWriterBy(host::wake);
    }

    /** Adds an action that runs after each step. Call before the start. */
    public void afterStep(Runnable action) {
        afterStep.add(action);
    }

    /** Adds an action that runs whenever a tick has updated {@link #space}. Call before the start. */
    public void afterTick(Runnable action) {
        afterTick.add(action);
    }

    /** Starts the I/O of the connections to other servers. Steps begin with {@link #start}. */
    public void prepare() {
        thread.start();
    }

    /**
     * Starts running steps. From now on, only this thread may use the replica.
     *
     * @param newLog writes the proposals, and takes ownership of the list
     * @param newWakeLoops notifies the client event loops that commits were applied
     */
    public void start(Replica replica, Consumer<List<Proposal>> newLog, Runnable newWakeLoops) {
        driver.drive(replica);
        space = replica.space();
        log = newLog;
        wakeLoops = newWakeLoops;
        started = true;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            waiting.wake();
        }
    }

    /** Only the thread that owns the replica may call this. */
    public ReplicaDriver driver() {
        assert isOwner() : notOwner();
        return driver;
    }

    /** Only the thread that owns the replica may call this. */
    public Replica replica() {
        return driver().replica();
    }

    /** Before the start, the thread that assembles the server is the owner. */
    private boolean isOwner() {
        return !started || thread.equals(Thread.currentThread()) || inline.isBorrowedByCaller();
    }

    private static String notOwner() {
        return "owned by " + NAME + ", called from " + Thread.currentThread().getName();
    }

    /**
     * Returns the callback through which the event loops submit requests. Each batch is tagged with the number of its serving period, an
     * uninterrupted time in which this server serves clients (see {@code ServingPeriods}).
     */
    public Submission.Port portOf(long period) {
        return batch -> runOrPost(new ReplicaInput.Requests(batch, period, System.nanoTime()));
    }

    /** Sets the predicate that selects the serving periods whose requests the replica accepts. Call before the start. */
    public void acceptRequestsOf(LongPredicate periods) {
        acceptsPeriod = periods;
    }

    /** Returns the counters, which only the thread that owns the replica may update. */
    public Counters counters() {
        return counters;
    }

    /** Returns the space usage as of the last tick. Does not wait for the replica. */
    public SpaceUsage space() {
        return space;
    }

    /** Returns true if the leader supports the write operations of ClickHouse Keeper, as of the last step. */
    public boolean acceptsKeeperWrites() {
        return acceptsKeeperWrites;
    }

    /**
     * Applies a measurement of this server's disk. A change takes effect at once, because a small disk can fill between two ticks.
     * Only the thread that owns the replica may call this.
     *
     * @param uncommittedBytes the limit on uncommitted bytes for this disk
     */
    public void onDiskSpace(DiskLevel level, long uncommittedBytes) {
        Replica replica = replica();
        Capacity before = replica.space().own();
        replica.limitUncommitted(uncommittedBytes);
        replica.onDiskLevel(level);
        if (!replica.space().own().equals(before)) {
            replica.onTick();
            space = replica.space();
        }
    }

    public long busyNanos() {
        return mailbox.busyNanos();
    }

    /** Reports that the log is on disk up to this zxid. */
    public void onLogSynced(long zxid) {
        runOrPost(new ReplicaInput.LogSynced(zxid));
    }

    private void runOrPost(ReplicaInput input) {
        if (abandoned || !inline.tryRun(input)) {
            mailbox.post(input);
        }
    }

    /**
     * Runs the action inside a step, unless the thread has stopped running steps. Actions from one thread run in the order in which they
     * were posted.
     */
    public void post(Runnable action) {
        if (!haveStepsStopped()) {
            mailbox.post(new ReplicaInput.Event(action));
        }
    }

    /** Runs a function inside a step, and returns its result. A function that throws must leave the replica unchanged. */
    public <T> CompletableFuture<T> ask(Function<Replica, T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        post(() -> {
            try {
                result.complete(query.apply(replica()));
            } catch (RuntimeException cause) {
                result.completeExceptionally(cause); // The replica is unchanged, so the server continues.
            }
        });
        return result;
    }

    /** Takes a consistent image of the tree inside a step. */
    public CompletableFuture<TreeCapture> capture() {
        return ask(current -> current.tree().capture());
    }

    /** Like {@link #capture}, but the result is null unless clients may read the tree. */
    public CompletableFuture<TreeCapture> captureIfShown() {
        return ask(current -> current.mayBeRead() ? current.tree().capture() : null);
    }

    /** Stops running steps once all earlier requests are committed and applied. Later requests are dropped. */
    public void stop() throws InterruptedException {
        mailbox.post(new ReplicaInput.Stop());
        stopRequested = true;
        if (thread.getState() == Thread.State.NEW && !waiting.isOver()) {
            thread.start(); // Only this thread can close its connections.
        }
        waiting.wake();
        if (!thread.equals(Thread.currentThread()) && thread.isAlive()) {
            stepsStopped.await(STOP_TIMEOUT_MS, MILLISECONDS);
        }
    }

    /** Call after {@link #stop}. Returns {@link Replica#captureServed}, or null if this thread may still change the tree. */
    public TreeCapture captureAfterStop() {
        return haveStepsStopped() && driver.replica() != null ? driver.replica().captureServed() : null;
    }

    /** Stops running steps without waiting for outstanding proposals. Used after a fatal error, and when the server is halted. */
    public void abandon() throws InterruptedException {
        abandoned = true;
        stop();
    }

    /** Waits for the thread to exit, if it has stopped running steps and its connections are closed. */
    public void awaitEnd() throws InterruptedException {
        if (haveStepsStopped() && waiting.isOver() && !thread.equals(Thread.currentThread())) {
            thread.join(STOP_TIMEOUT_MS);
        }
    }

    private boolean haveStepsStopped() {
        return stepsStopped.getCount() == 0;
    }

    private void run() {
        try {
            reportFailureOf(this::runSteps);
        } finally {
            treeLock.releaseTurnstile();
            stepsStopped.countDown();
            reportFailureOf(this::runConnectionsUntilClosed);
        }
    }

    private void runSteps() {
        while (!started && !stopRequested) {
            waiting.await(FOREVER_NANOS);
        }
        if (!started) {
            return;
        }
        mailbox.own();
        while (!abandoned) {
            runStep(mailbox::poll, System.nanoTime());
            if (abandoned || driver.isStopped()) {
                return;
            }
            long nowNanos = System.nanoTime();
            long sleepNanos = MILLISECONDS.toNanos(driver.planSleep(NANOSECONDS.toMillis(nowNanos))) - nowNanos;
            boolean lends = lendsReplica && mailbox.isEmpty();
            if (lends) {
                inline.lend();
            }
            mailbox.await(sleepNanos);
            if (lends) {
                inline.reclaim();
            }
        }
    }

    private void runStep(Supplier<ReplicaInput> inputs, long nowNanos) {
        meter.onStepStart(nowNanos);
        long tickMs = driver.nextTickMs();
        driver.step(inputs, NANOSECONDS.toMillis(nowNanos), clock.nowMs(nowNanos), clock.wallMs());
        if (driver.nextTickMs() != tickMs) {
            space = replica().space();
            afterTick.forEach(Runnable::run);
        }
        if (acceptsKeeperWrites != replica().clients().acceptsKeeperWrites()) {
            acceptsKeeperWrites = replica().clients().acceptsKeeperWrites();
        }
        afterStep.forEach(Runnable::run);
    }

    private void runConnectionsUntilClosed() {
        while (!waiting.isOver()) {
            waiting.await(FOREVER_NANOS);
        }
    }

    private void reportFailureOf(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error cause) {
            onFailure.failed(NAME, cause);
        }
    }

    private final class Host implements ReplicaDriver.Host, InlineSteps.Host {
        @Override
        public void step(Supplier<ReplicaInput> inputs, long nowNanos) {
            counters.add(Metric.INLINE_STEPS, 1);
            runStep(inputs, nowNanos);
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public boolean hasQueuedInputs() {
            return !mailbox.isEmpty();
        }

        @Override
        public void wake() {
            post(() -> {}); // An empty event causes another step.
        }

        @Override
        public void log(List<Proposal> proposals) {
            log.accept(proposals);
        }

        @Override
        public void wakeClientLoops() {
            wakeLoops.run();
        }

        @Override
        public boolean accepts(long period) {
            return acceptsPeriod.test(period);
        }
    }
}
