package io.paddock.server.runtime.threads;

import static io.paddock.server.runtime.threads.SteppedServer.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.SetData;
import io.paddock.server.runtime.threads.SteppedServer.Loop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the replica's inline steps. The test thread takes the role of each server thread in turn. */
class InlineStepsTest {
    private final SteppedServer server = new SteppedServer(2);
    private final Loop writer = server.loop(0);
    private final Loop other = server.loop(1);

    @Test
    void aSingleWriteNeedsNoReplicaThreadAndIsNotVisibleBeforeItIsDurable() {
        server.inline.lend();
        write(writer, 1);
        read(other);
        assertThat(writer.client.transcript()).isEmpty();

        assertThat(server.reportOneAsDurable()).isTrue();
        writer.burst();
        read(other);

        assertThat(writer.client.transcript()).isEqualTo("written");
        assertThat(other.client.transcript()).isEqualTo("0 1");
        assertThat(server.hasQueuedInputs()).isFalse();
    }

    @Test
    void aWriteDoesNotOvertakeAQueuedOne() {
        write(writer, 1);
        server.inline.lend();
        write(writer, 2);
        server.inline.reclaim();
        server.settle();
        read(writer);

        assertThat(writer.client.transcript()).isEqualTo("written written 2");
    }

    @Test
    void aSecondWriteInFlightIsQueued() {
        server.inline.lend();
        write(writer, 1);
        write(other, 2);

        assertThat(server.hasQueuedInputs()).isTrue();
        assertThat(server.reportOneAsDurable()).isFalse();
    }

    @Test
    void aLongWriteIsQueued() {
        server.inline.lend();
        writer.client.request(new SetData(A, new byte[InlineSteps.FRAME_BYTES_MAX], -1));
        writer.burst();

        assertThat(server.hasQueuedInputs()).isTrue();
    }

    @Test
    void theReplicaThreadAppliesWhatAReaderHasDelayedAndOtherReadersContinue() throws Exception {
        server.inline.lend();
        write(writer, 1);
        server.gate.enter();
        assertThat(server.reportOneAsDurable()).isTrue();
        server.gate.leave();
        CompletableFuture.runAsync(() -> read(other)).get(1, TimeUnit.MINUTES);
        server.inline.reclaim();
        server.settle();

        assertThat(other.client.transcript()).isEqualTo("0");
        assertThat(writer.client.transcript()).isEqualTo("written");
    }

    @Test
    void aFailedStepIsTheLastOneAndEndsTheReplicaThread() {
        server.stepFailure = new IllegalStateException("a defect");
        server.inline.lend();
        write(writer, 1);

        assertThat(server.hasQueuedInputs()).as("the replica thread is woken").isTrue();
        assertThatThrownBy(server.inline::reclaim).isSameAs(server.stepFailure);
    }

    private static void write(Loop loop, int value) {
        loop.client.request(new SetData(A, RecordingClient.bytes(value), -1));
        loop.burst();
    }

    private static void read(Loop loop) {
        loop.client.request(new GetData(A, false));
        loop.burst();
    }
}
