package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TaskHandoffTest {

    private final RacingLoop loop = new RacingLoop();
    private final List<String> ran = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopLoop() {
        loop.terminate();
    }

    @Test
    void aRunningLoopRunsOnlyTheTask() throws Exception {
        handOff();
        loop.submit(() -> {}).get();
        loop.terminate();
        assertThat(ran).containsExactly("task");
    }

    @Test
    void aTerminatedLoopRunsOnlyTheAlternative() {
        loop.terminate();
        handOff();
        assertThat(ran).containsExactly("after shutdown");
    }

    @Test
    void aLoopThatTerminatesDuringTheHandoffRunsOnlyTheAlternative() {
        loop.terminateAfterNextCheck = true;
        handOff();
        assertThat(loop.isTerminated()).isTrue();
        assertThat(loop.pendingTasks()).as("the tasks that Netty has dropped").isOne();
        assertThat(ran).containsExactly("after shutdown");
    }

    private void handOff() {
        TaskHandoff.execute(loop, () -> ran.add("task"), () -> ran.add("after shutdown"));
    }

    /** Netty's loop, which can terminate just after {@code execute} has checked its state. */
    private static final class RacingLoop extends SingleThreadIoEventLoop {

        /** Used only by the test's thread. */
        private boolean terminateAfterNextCheck;

        RacingLoop() {
            super(null, new DefaultThreadFactory("racing-loop", true), NioIoHandler.newFactory());
        }

        @Override
        public boolean isShutdown() {
            boolean result = super.isShutdown();
            if (!inEventLoop() && terminateAfterNextCheck) {
                terminateAfterNextCheck = false;
                terminate();
            }
            return result;
        }

        void terminate() {
            var _ = shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
