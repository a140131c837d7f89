package io.paddock.server.runtime.threads;

import io.paddock.server.metrics.Counters;
import io.paddock.server.peerport.PeerLoop;
import io.paddock.server.replica.Applied;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.tree.Lookahead;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The thread that owns the replica. A round takes everything that is in its mailbox, hands the new proposals to the log in
 * one batch, applies what was committed in one passage of the gate, and wakes the client loops once.
 *
 * <p>A member does not wait at the gate at once: the other servers would wait for its readers, one of whom may list a million children. Its rounds go on, and
 * what is committed meanwhile is applied when the readers have left.
 */
public final class ReplicaThread implements Runnable {

    /** Entries taken in one round, so that a flood does not keep commits from being applied. */
    private static final int ROUND_ENTRIES = 512;

    /** Proposals made in one round, about: none leaves before its end. */
    private static final long ROUND_BYTES = 4 << 20;

    /** Submissions taken in one round, about: the log writes them while the next ones are prepared. */
    private static final int ROUND_SUBMISSIONS = 128;

    private static final long FOREVER_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final long TICKS_PER_TICK_TIME = 20;

    /** A leader without followers would wait for ever. */
    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** What a member of an ensemble waits for is less than what a client waits for. */
    private static final long MEMBER_TICK_MS_MAX = 20;

    /**
     * For so small a part of {@code tickTime} commits may wait for readers while the rounds go on. The loops at the door cannot tell whom they hear, and only a
     * replica that stands still forgives their sessions the silence.
     */
    private static final int LATER_PARTS_OF_TICK = 10;

    private final WaitStrategy waiting;
    private final Mailbox<Object> mailbox;
    private final Thread thread;
    /** When its last round is over. */
    private final CountDownLatch ended = new CountDownLatch(1);

    private final TreeGate gate;
    private ServerClock clock = ServerClock.REAL;
    private final FailureHandler onFailure;
    private final Counters counters;
    private final RoundMeter meter;
    private final long tickNanos;
    private long laterNanosMax = Long.MAX_VALUE;

    private Replica replica;
    private Consumer<List<Proposal>> log;
    private Runnable onApplied;
    private Runnable afterStep = () -> {};
    private List<Proposal> appends = new ArrayList<>();
    /** Of a round. */
    private long appendBytes;

    private long nextTickNanos;

    private boolean stopping;
    private long stopByNanos;
    /** Written by this thread, or before its start; read by any. */
    private volatile long term;

    private volatile boolean begun;
    /** Whether it is to end, though it may not have begun. */
    private volatile boolean unwanted;
    /** Whether its last round is behind it: it only drives what it has to. */
    private volatile boolean over;

    /** Set by whoever ends a server that has failed: what is outstanding will never be on disk. */
    private volatile boolean abandoned;

    private record Batch(List<Submission> submissions, long term, long postedNanos) {}

    private record Synced(long zxid) {}

    private record Question<T>(Function<Replica, T> ask, CompletableFuture<T> answer) {}

    private record Stop() {}

    /** How often a server that is alone looks at the clock. */
    static long tickNanos(int tickMs) {
        return Math.max(1_000_000, TimeUnit.MILLISECONDS.toNanos(tickMs) / TICKS_PER_TICK_TIME);
    }

    /**
     * The thread of a server with that tick time.
     *
     * @param loop of the connections to other servers; null without any: then the thread sleeps when there is nothing to do
     */
    public static ReplicaThread of(
            int tickMs, TreeGate gate, Counters counters, FailureHandler onFailure, PeerLoop loop) {
        long aloneNanos = tickNanos(tickMs);
        ReplicaThread made = loop == null
                ? new ReplicaThread(gate, aloneNanos, counters, onFailure)
                : new ReplicaThread(
                        gate,
                        Math.min(aloneNanos, TimeUnit.MILLISECONDS.toNanos(MEMBER_TICK_MS_MAX)),
                        counters,
                        onFailure,
                        loop);
        made.laterNanosMax = TimeUnit.MILLISECONDS.toNanos(tickMs) / LATER_PARTS_OF_TICK;
        return made;
    }

    /** One that sleeps when there is nothing to do. */
    ReplicaThread(TreeGate gate, long tickNanos, Counters counters, FailureHandler onFailure) {
        this(gate, tickNanos, counters, onFailure, new ParkingWait(), Thread::new);
    }

    /** One that waits at the connections to other servers. */
    ReplicaThread(TreeGate gate, long tickNanos, Counters counters, FailureHandler onFailure, PeerLoop loop) {
        this(gate, tickNanos, counters, onFailure, new PeerLoopWait(loop), (work, name) -> loop.newDriver(name, work));
    }

    /** @param counters of this thread */
    private ReplicaThread(
            TreeGate gate,
            long tickNanos,
            Counters counters,
            FailureHandler onFailure,
            WaitStrategy waiting,
            BiFunction<Runnable, String, Thread> threads) {
        this.gate = gate;
        this.counters = counters;
        this.meter = new RoundMeter(counters);
        this.onFailure = onFailure;
        this.tickNanos = tickNanos;
        this.waiting = waiting;
        this.mailbox = new Mailbox<>(waiting);
        this.thread = threads.apply(this, "paddock-replica");
    }

    /** By which clients and znodes grow old. To be called before the start. */
    public void goBy(ServerClock otherClock) {
        clock = otherClock;
    }

    /** Lets the thread wait already where the replica will: its first round comes with {@link #start}. */
    public void prepare() {
        thread.start();
    }

    /**
     * Begins with the rounds.
     *
     * @param newLog writes what it is given, and owns the list from then on
     * @param wakeLoops tells the loops of clients that something was applied
     */
    public void start(Replica newReplica, Consumer<List<Proposal>> newLog, Runnable wakeLoops) {
        replica = newReplica;
        log = newLog;
        onApplied = wakeLoops;
        begun = true;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            waiting.wake();
        }
    }

    /**
     * Where the clients of one term submit. Between two terms this server does not serve: what clients of the former one
     * have asked and was not taken is lost, and so must be all that they ask later.
     */
    public Submission.Port portOf(long ofTerm) {
        return batch -> mailbox.post(new Batch(batch, ofTerm, System.nanoTime()));
    }

    /** Only what clients of that term submit is taken from now on. Replica thread, or before the start. */
    public void accept(long newTerm) {
        term = newTerm;
    }

    /** Any thread. */
    public boolean accepts(long ofTerm) {
        return term == ofTerm;
    }

    /** Of this thread, for all that it does. */
    public Counters counters() {
        return counters;
    }

    public long busyNanos() {
        return mailbox.busyNanos();
    }

    /** The log thread: everything up to this zxid is on disk. */
    public void onLogSynced(long zxid) {
        mailbox.post(new Synced(zxid));
    }

    /** Lets something happen to the replica, on its own thread, unless it has ended. In the order of the calls of one thread. */
    public void post(Runnable event) {
        if (!over) {
            mailbox.post(event);
        }
    }

    /** That of the former steps. On this thread only. */
    public Replica replica() {
        return replica;
    }

    /** The steps to come are those of another replica. On this thread only, when nothing of the former is on its way. */
    public void goOnWith(Replica another) {
        replica = another;
        meter.beginAnew();
    }

    /** At the end of each step, when its commits are applied or {@linkplain Replica#mayApplyLater may wait}. To be called before the start. */
    public void afterStep(Runnable action) {
        afterStep = action;
    }

    /** Asks the replica, on its own thread. */
    public <T> CompletableFuture<T> ask(Function<Replica, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        mailbox.post(new Question<>(question, answer));
        return answer;
    }

    /** An exact image of the tree as it is when this thread comes to it. */
    public CompletableFuture<TreeCapture> capture() {
        return ask(current -> current.tree().capture());
    }

    /** The same; null unless clients may read it. */
    public CompletableFuture<TreeCapture> captureIfShown() {
        return ask(current -> current.mayBeRead() ? current.tree().capture() : null);
    }

    /**
     * Ends when all that was submitted before has been committed and answered. What is submitted later is dropped: clients
     * that never pause would keep the end away.
     */
    public void stop() throws InterruptedException {
        mailbox.post(new Stop());
        unwanted = true;
        if (thread.getState() == Thread.State.NEW && !waiting.isOver()) {
            thread.start(); // For what it drives: nobody else can close it.
        }
        waiting.wake();
        if (thread != Thread.currentThread() && thread.isAlive()) {
            ended.await(10, TimeUnit.SECONDS);
        }
    }

    /** Waits for the thread itself, if its rounds are over and it has no connections to drive any more. */
    public void awaitEnd() throws InterruptedException {
        if (over && waiting.isOver() && thread != Thread.currentThread()) {
            thread.join(TimeUnit.SECONDS.toMillis(10));
        }
    }

    /** Ends without waiting for anything, after the log has failed. */
    public void abandon() throws InterruptedException {
        abandoned = true;
        stop();
    }

    @Override
    public void run() {
        try {
            guarded(() -> {
                while (!begun && !unwanted) {
                    waiting.await(FOREVER_NANOS);
                }
                if (begun) {
                    rounds();
                }
            });
        } finally {
            over = true;
            ended.countDown();
            guarded(this::driveOn);
        }
    }

    /** Connections are ended by whoever drives them. */
    private void driveOn() {
        while (!waiting.isOver()) {
            waiting.await(FOREVER_NANOS);
        }
    }

    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error cause) {
            onFailure.failed(thread.getName(), cause);
        }
    }

    private void rounds() {
        mailbox.own();
        nextTickNanos = System.nanoTime();
        try {
            while (round()) {
                mailbox.await(mailbox.isEmpty() ? nextTickNanos - System.nanoTime() : 0);
            }
        } finally {
            gate.releaseDoor();
        }
    }

    private boolean isDone() {
        return abandoned || (stopping && (replica.outstanding() == 0 || System.nanoTime() - stopByNanos > 0));
    }

    /** False if it was the last one. */
    private boolean round() {
        if (!abandoned) {
            long now = beginStep();
            takeMailAndTick(now);
            endStep();
        }
        return !isDone();
    }

    /** Answers the time of the step. */
    private long beginStep() {
        appendBytes = 0;
        long now = System.nanoTime();
        replica.at(TimeUnit.NANOSECONDS.toMillis(now), clock.nowMs(now), clock.wallMs());
        return now;
    }

    private void takeMailAndTick(long now) {
        int submitted = 0;
        for (int i = 0; i < ROUND_ENTRIES && appendBytes < ROUND_BYTES && submitted < ROUND_SUBMISSIONS; i++) {
            Object entry = mailbox.poll();
            if (entry == null) {
                break;
            }
            submitted += take(entry, now);
            if (entry instanceof Synced && replica.hasNews()) {
                break; // Its clients are answered while the rest is prepared.
            }
        }
        measurePrepared(submitted, now);
        boolean due = now - nextTickNanos >= 0;
        if (due) {
            nextTickNanos = now + tickNanos;
            replica.onTick();
        }
    }

    private void measurePrepared(int submitted, long sinceNanos) {
        if (submitted > 0) {
            meter.prepared(submitted, System.nanoTime() - sinceNanos);
        }
    }

    private void endStep() {
        replica.onStepEnd();
        handOverAppends();
        if (replica.hasNews()) {
            applyUnlessRead();
        }
        afterStep.run();
    }

    private void applyUnlessRead() {
        long startNanos = System.nanoTime();
        boolean goesOn = gate.doorHeldNanos(startNanos) < laterNanosMax && replica.mayApplyLater();
        long stamp = goesOn ? gate.tryEnterAlone(this::comeAgain) : gate.enterAlone();
        if (stamp == 0) {
            return;
        }
        Applied applied;
        try {
            applied = replica.applyCommitted();
        } finally {
            gate.leaveAlone(stamp);
        }
        onApplied.run();
        meter.applied(applied, replica, System.nanoTime() - startNanos);
    }

    /** For another round. Any thread. */
    private void comeAgain() {
        post(() -> {});
    }

    /** Answers how many submissions it held. */
    private int take(Object entry, long now) {
        if (entry instanceof Batch batch) {
            meter.taken(now - batch.postedNanos);
            if (!stopping && batch.term == term) {
                takeAll(batch.submissions);
            }
            return batch.submissions.size();
        } else if (entry instanceof Synced synced) {
            replica.onLogSynced(synced.zxid);
        } else if (entry instanceof Runnable event) {
            event.run();
        } else if (entry instanceof Question<?> question) {
            answer(question);
        } else if (entry instanceof Stop) {
            stopping = true;
            replica.onStopping();
            stopByNanos = System.nanoTime() + DRAIN_NANOS;
        }
        return 0;
    }

    private <T> void answer(Question<T> question) {
        try {
            question.answer.complete(question.ask.apply(replica));
        } catch (RuntimeException cause) {
            question.answer.completeExceptionally(cause); // It changes nothing, so the server goes on.
        }
    }

    private void takeAll(List<Submission> submissions) {
        for (int i = 0; i < submissions.size(); i++) {
            if (i % Lookahead.PATHS_MAX == 0) {
                replica.expect(submissions.subList(i, submissions.size()));
            }
            take(submissions.get(i));
        }
    }

    private void take(Submission submission) {
        if (submission instanceof Submission.Write write) {
            replica.onWrite(write.request(), write.connection());
        } else if (submission instanceof Submission.Touched touched) {
            for (int i = 0; i < touched.sessionIds().size(); i++) {
                replica.onTouched(touched.sessionIds().get(i), touched.heardMs().get(i));
            }
        } else if (submission instanceof Submission.OpenSession open) {
            replica.onOpenSession(open.connection(), open.timeoutMs());
        } else if (submission instanceof Submission.ResumeSession resume) {
            replica.onResumeSession(resume.connection(), resume.sessionId(), resume.timeoutMs());
        }
    }

    /** What was appended goes to the log now: what is asked of the disk next comes behind it. Replica thread only. */
    public void handOverAppends() {
        if (!appends.isEmpty()) {
            log.accept(appends);
            appends = new ArrayList<>();
        }
    }

    /** Runs that within a step, with nobody reading the tree. Replica thread only. */
    public void alone(Runnable change) {
        long stamp = gate.enterAlone();
        try {
            change.run();
        } finally {
            gate.leaveAlone(stamp);
        }
        onApplied.run();
    }

    /** To be written. Replica thread only. */
    public void append(Proposal proposal) {
        appends.add(proposal);
        appendBytes += proposal.bytes();
    }
}
