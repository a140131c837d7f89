package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TaskHandoffTest {

    private final RacingLoop loop = new RacingLoop();
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void stopLoop() {
        loop.terminate();
    }

    @Test
    void aRunningLoopRunsTheTask() {
        assertThat(handOff()).isTrue();
        loop.terminate();
        assertThat(runs).hasValue(1);
    }

    @Test
    void aTerminatedLoopRefusesTheTask() {
        loop.terminate();
        assertThat(handOff()).isFalse();
        assertThat(runs).hasValue(0);
    }

    @Test
    void aTaskThatNettyDropsCountsAsRefused() {
        loop.terminateAtCheck = 1;
        assertThat(handOff()).isFalse();
        assertThat(loop.pendingTasks()).as("the tasks that Netty has dropped").isOne();
        assertThat(runs).hasValue(0);
    }

    @Test
    void aTaskThatRanJustBeforeTheShutdownDoesNotCountAsRefused() {
        loop.terminateAtCheck = 2;
        assertThat(handOff()).isTrue();
        assertThat(loop.isTerminated()).isTrue();
        assertThat(runs).hasValue(1);
    }

    private boolean handOff() {
        return TaskHandoff.tryExecute(loop, runs::incrementAndGet);
    }

    /** Netty's loop, which can terminate just after {@code execute} has checked its state. It checks before and after it adds the task. */
    private static final class RacingLoop extends SingleThreadIoEventLoop {

        /** Counts down the checks. Used only by the test's thread. */
        private int terminateAtCheck;

        RacingLoop() {
            super(null, new DefaultThreadFactory("racing-loop", true), NioIoHandler.newFactory());
        }

        @Override
        public boolean isShutdown() {
            boolean result = super.isShutdown();
            if (!inEventLoop() && --terminateAtCheck == 0) {
                terminate();
            }
            return result;
        }

        void terminate() {
            var _ = shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
