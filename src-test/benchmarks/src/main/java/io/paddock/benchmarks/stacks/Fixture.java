package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.benchmarks.stacks.Row.Step;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;

/** What one row works with, at one size on one stack. Only the main thread may call {@link #keep} and {@link #close}. */
final class Fixture {

    private static final long WAIT_MINUTES = 2;
    private static final int CREATES_PER_MULTI = 1_000;
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    final Stack stack;
    final int size;

    /** An existing znode of this fixture's own. */
    final String path = "/row" + NUMBERS.incrementAndGet();

    private final Deque<AutoCloseable> kept = new ArrayDeque<>();
    private final Semaphore signals = new Semaphore(0);

    interface StepOfSession {
        Step of(int session) throws Exception;
    }

    Fixture(Stack stack, int size) throws InterruptedException {
        this.stack = stack;
        this.size = size;
        blocking().create(NewNode.persistent(path));
    }

    Client client(int session) {
        return stack.client(session);
    }

    BlockingClient blocking() {
        return client(0).blocking();
    }

    CuratorFramework curator(int session) throws InterruptedException {
        return stack.curator(session);
    }

    String newPath() {
        return path + "/" + NUMBERS.incrementAndGet();
    }

    /** Closes the resource when the row is measured. */
    <T extends AutoCloseable> T keep(T resource) {
        kept.push(resource);
        return resource;
    }

    /** Gives {@link #path} as many children as the size says. */
    void addChildren() throws InterruptedException {
        blocking().createOrSet(NewNode.persistent(path));
        for (int first = 0; first < size; first += CREATES_PER_MULTI) {
            Transaction creates = new Transaction();
            for (int i = first; i < Math.min(size, first + CREATES_PER_MULTI); i++) {
                creates.create(NewNode.persistent(path + "/child" + i).data(new byte[100]));
            }
            blocking().commit(creates);
        }
    }

    /** As many workers as the size says, each with its own session. */
    Load contenders(StepOfSession step) throws Exception {
        return new Load(steps(size, step), null);
    }

    static List<Step> steps(int sessions, StepOfSession step) throws Exception {
        List<Step> steps = new ArrayList<>();
        for (int session = 0; session < sessions; session++) {
            steps.add(step.of(session));
        }
        return steps;
    }

    /** Runs each step on its own thread, and waits for all of them. */
    static void inParallel(List<Step> steps) throws Exception {
        CompletionService<Void> running = new ExecutorCompletionService<>(THREADS);
        List<Future<Void>> all = steps.stream()
                .map(step -> running.submit(() -> {
                    step.run();
                    return null;
                }))
                .toList();
        try {
            for (int i = 0; i < all.size(); i++) {
                Future<Void> ended = running.poll(WAIT_MINUTES, TimeUnit.MINUTES);
                if (ended == null) {
                    throw new TimeoutException("no step has finished for " + WAIT_MINUTES + " minutes");
                }
                ended.get();
            }
        } finally {
            all.forEach(step -> step.cancel(true));
        }
    }

    /** For listeners; see {@link #awaitSignals}. */
    void signal() {
        signals.release();
    }

    void awaitSignals(int count) throws InterruptedException, TimeoutException {
        if (!signals.tryAcquire(count, WAIT_MINUTES, TimeUnit.MINUTES)) {
            throw new TimeoutException("the listeners were not called within " + WAIT_MINUTES + " minutes");
        }
    }

    void close() throws Exception {
        while (!kept.isEmpty()) {
            kept.pop().close();
        }
        blocking().deleteRecursive(path);
    }
}
