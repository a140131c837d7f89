package io.paddock.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.DaemonThreads;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class LightThreadTest {

    /** A task that is dropped leaves a request's future incomplete. */
    @Test
    void aTaskThatRacesWithShutdownRunsOrIsRejected() throws InterruptedException {
        for (int round = 0; round < 200; round++) {
            LightThread thread = new LightThread(new DaemonThreads());
            AtomicInteger pending = new AtomicInteger();
            thread.end();
            try {
                while (true) {
                    thread.executor().execute(pending::decrementAndGet);
                    pending.incrementAndGet();
                }
            } catch (RejectedExecutionException ended) {
                assertThat(thread.executor().awaitTermination(60, TimeUnit.SECONDS))
                        .isTrue();
            }
            assertThat(pending).hasValue(0);
        }
    }
}
