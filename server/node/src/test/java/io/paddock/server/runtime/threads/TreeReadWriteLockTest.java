package io.paddock.server.runtime.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who may be inside the gate with whom, and who waits for whom. */
@Timeout(30)
class TreeReadWriteLockTest {

    private final TreeReadWriteLock gate = new TreeReadWriteLock();
    private final ConcurrentLinkedQueue<String> seen = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();

    /** A reader that stays inside until it is let go. */
    private final class Reader {
        private final CountDownLatch inside = new CountDownLatch(1);
        private final CountDownLatch go = new CountDownLatch(1);
        private final Thread thread;

        Reader(String name) {
            thread = started(() -> {
                gate.enter();
                seen.add(name);
                inside.countDown();
                await(go);
                gate.leave();
            });
        }
    }

    private Thread started(Runnable task) {
        Thread thread = new Thread(task);
        threads.add(thread);
        thread.start();
        return thread;
    }

    private Thread writer(String name) {
        return started(() -> {
            gate.lockExclusive();
            seen.add(name);
            gate.unlockExclusive();
        });
    }

    @AfterEach
    void allThreadsEnd() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Until the thread sleeps in the gate, or has passed it. */
    private static void untilItWaitsOrEnds(Thread thread) {
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TERMINATED) {
            Thread.onSpinWait();
        }
    }

    @Test
    void readersHoldTheLockConcurrently() {
        Reader one = new Reader("one");
        Reader two = new Reader("two");
        await(one.inside);
        await(two.inside);
        one.go.countDown();
        two.go.countDown();
    }

    @Test
    void theWriterWaitsForEveryReaderAndReadersForTheWriter() throws InterruptedException {
        Reader one = new Reader("one");
        Reader two = new Reader("two");
        await(one.inside);
        await(two.inside);
        Thread writer = writer("writer");
        untilItWaitsOrEnds(writer);
        one.go.countDown();
        one.thread.join();
        untilItWaitsOrEnds(writer);
        assertThat(seen).doesNotContain("writer");
        two.go.countDown();
        writer.join();

        gate.lockExclusive();
        Reader late = new Reader("late");
        untilItWaitsOrEnds(late.thread);
        assertThat(seen).doesNotContain("late");
        gate.unlockExclusive();
        await(late.inside);
        late.go.countDown();
    }

    @Test
    void aLaterReaderDoesNotOvertakeAWaitingWriter() throws InterruptedException {
        Reader inside = new Reader("inside");
        await(inside.inside);
        Thread writer = writer("writer");
        untilItWaitsOrEnds(writer);
        Reader behind = new Reader("behind");
        behind.go.countDown();
        untilItWaitsOrEnds(behind.thread);
        inside.go.countDown();
        writer.join();
        behind.thread.join();
        assertThat(seen).containsExactly("inside", "writer", "behind");
    }

    @Test
    void aFailedTryLockKeepsTheWritersPlaceAndWakesItLater() throws InterruptedException {
        Reader inside = new Reader("inside");
        await(inside.inside);
        CountDownLatch called = new CountDownLatch(1);
        gate.wakeWriterBy(called::countDown);
        assertThat(gate.tryLockExclusive()).isFalse();
        Reader behind = new Reader("behind");
        behind.go.countDown();
        untilItWaitsOrEnds(behind.thread);

        inside.go.countDown();
        await(called);
        assertThat(gate.tryLockExclusive()).isTrue();
        seen.add("writer");
        gate.unlockExclusive();

        behind.thread.join();
        assertThat(seen).containsExactly("inside", "writer", "behind");
    }

    @Test
    void aWriterThatGivesUpLetsReadersPass() {
        Reader inside = new Reader("inside");
        await(inside.inside);
        assertThat(gate.tryLockExclusive()).isFalse();
        Reader behind = new Reader("behind");

        gate.releaseTurnstile();

        await(behind.inside);
        behind.go.countDown();
        inside.go.countDown();
        assertThat(seen).containsExactly("inside", "behind");
    }
}
