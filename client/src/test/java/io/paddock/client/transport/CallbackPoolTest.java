package io.paddock.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallbackPoolTest {

    private static final int TASKS = 30;

    @ParameterizedTest(name = "the loop is closed meanwhile: {0}")
    @ValueSource(booleans = {false, true})
    void blockedTasksDoNotPreventOtherTasksFromStarting(boolean closed) throws InterruptedException {
        int tasks = TASKS + Runtime.getRuntime().availableProcessors();
        CountDownLatch begun = new CountDownLatch(tasks);
        ClientLoop loop = ClientLoop.openLight();
        for (int i = 0; i < tasks; i++) {
            loop.workerPool().execute(() -> waitForAll(begun));
        }
        if (closed) {
            loop.close();
        }
        assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
        loop.close();
    }

    @Test
    @Timeout(60)
    void thePoolShrinksAfterBlockedTasksFinish() throws Exception {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        CountDownLatch begun = new CountDownLatch(TASKS);
        try {
            CallbackPool pool = new CallbackPool(new DaemonThreads().named("callback"), 2, timer);
            for (int i = 0; i < TASKS; i++) {
                pool.execute(() -> waitForAll(begun));
            }
            begun.await();
            while (pool.threadsMax() > 2) {
                CompletableFuture.runAsync(() -> {}, pool).get();
            }
            assertThat(pool.threadsMax()).isEqualTo(2);
        } finally {
            timer.shutdownNow();
        }
    }

    private static void waitForAll(CountDownLatch begun) {
        begun.countDown();
        try {
            begun.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
