package io.paddock.server.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlowControlTest {

    private static final int OUTSTANDING_MAX = 10;
    private static final int CLIENT_BYTES = 100_000;
    private static final int MEGABYTE = 1 << 20;
    private static final long SIX_SECONDS = 6_000_000_000L;

    private final OutboundLimit outbound = new OutboundLimit(CLIENT_BYTES, 8 * CLIENT_BYTES);
    private final List<Hold> holds = new ArrayList<>();
    private final TrafficMemory memory = new TrafficMemory(
            new ByteSemaphore(MEGABYTE), new ByteSemaphore(2 * MEGABYTE), new ByteSemaphore(MEGABYTE), MEGABYTE);
    private long nanos;
    private final FlowControl flow = new FlowControl(
            new FlowLimits(OUTSTANDING_MAX, new SharedPool(0), new LargeRequestLimit(), outbound, memory),
            () -> nanos,
            holds::add);

    @Test
    void largeRequestsWaitForMemoryInTheOrderOfArrivalAndSmallOnesPass() {
        List<String> resumed = new ArrayList<>();
        Client greedy = new Client();
        Client first = new Client();
        Client second = new Client();
        greedy.credit.addRequestBytes(2 * MEGABYTE);

        assertThat(first.credit.tryReserveHeap(MEGABYTE, () -> resumed.add("first")))
                .isFalse();
        assertThat(second.credit.tryReserveHeap(MEGABYTE, () -> resumed.add("second")))
                .isFalse();
        assertThat(first.credit.wantsBytes(0)).isFalse();
        assertThat(new Client().credit.tryReserveHeap(1000, () -> {})).isTrue();
        assertThat(holds).containsExactly(Hold.REQUEST_MEMORY, Hold.REQUEST_MEMORY);

        greedy.credit.addRequestBytes(-MEGABYTE);
        assertThat(resumed).containsExactly("first");
        assertThat(greedy.credit.tryReserveHeap(1000, () -> resumed.add("greedy")))
                .isFalse();
        assertThat(first.credit.tryReserveHeap(MEGABYTE, () -> {})).isTrue();
        first.credit.onFrameDelivered();
        assertThat(resumed).containsExactly("first", "second");

        greedy.credit.releaseRequests();
        second.credit.releaseRequests();
        assertThat(memory.requests().usedBytes()).isZero();
    }

    @Test
    void aLongFrameStaysInItsSocketWhileOthersUseTheBuffers() {
        Client first = new Client();
        Client second = new Client();
        first.credit.reserveBuffer(MEGABYTE, () -> {});
        second.credit.reserveBuffer(MEGABYTE, () -> second.credit.reserveBuffer(MEGABYTE, () -> {}));
        assertThat(first.credit.wantsBytes(0)).isTrue();
        assertThat(second.credit.wantsBytes(0)).isFalse();

        first.credit.releaseRequests();
        assertThat(second.credit.wantsBytes(0)).isTrue();
    }

    @Test
    void aClientThatReadsNothingLosesItsConnectionIfItsRequestsFillTheMemory() {
        Client stuck = new Client().queue(1000);
        stuck.credit.addRequestBytes(MEGABYTE);
        nanos += SIX_SECONDS;
        stuck.credit.checkProgress();
        assertThat(stuck.abortedFor).isNull();

        stuck.credit.addRequestBytes(MEGABYTE);
        stuck.credit.checkProgress();
        assertThat(stuck.abortedFor).contains("waiting for the memory of its requests");
    }

    @Test
    void aFrameThatArrivesSlowlyLetsAWaitingFrameGoFirst() {
        List<String> resumed = new ArrayList<>();
        Client slow = new Client();
        slow.credit.reserveBuffer(MEGABYTE, () -> {});
        new Client().credit.reserveBuffer(MEGABYTE, () -> resumed.add("waiting"));
        slow.credit.checkProgress();
        assertThat(resumed).isEmpty();

        slow.credit.checkProgress();
        assertThat(resumed).containsExactly("waiting");
        assertThat(slow.credit.wantsBytes(0)).isTrue();
    }

    @Test
    void aFullWriteWindowPausesOnlyItsConnection() {
        Client greedy = new Client();
        Client polite = new Client();
        greedy.credit.addRequestBytes(WriteWindow.BYTES_MIN);
        greedy.credit.onReceived(1, 100);
        polite.credit.onReceived(1, 100);
        assertThat(greedy.read).isFalse();
        assertThat(polite.read).isTrue();

        greedy.credit.addRequestBytes(-1);
        flow.afterFlush();
        assertThat(greedy.read).isTrue();
    }

    @Test
    void largeReadsWaitUntilAHugeResponseIsFlushed() {
        assertThat(flow.tryReserveResponse(3 * MEGABYTE)).isTrue();
        assertThat(flow.tryReserveResponse(3 * MEGABYTE)).isFalse();
        assertThat(flow.allowsLargeResponse()).isFalse();
        flow.afterFlush();
        assertThat(flow.allowsLargeResponse()).isTrue();
    }

    private final class Client implements Transport {
        final Credit credit = flow.open(this);
        long queued;
        boolean progress;
        boolean read = true;
        int readsScheduled;
        String abortedFor;

        Client fillPipeline() {
            while (read) {
                credit.onReceived(1, 100);
            }
            return this;
        }

        /** The socket accepts nothing. */
        Client queue(long bytes) {
            boolean wasFull = !isWritable();
            queued += bytes;
            credit.onFlushed(bytes, wasFull);
            return this;
        }

        @Override
        public boolean isWritable() {
            return queued == 0;
        }

        @Override
        public long queuedBytes() {
            return queued;
        }

        @Override
        public boolean madeProgress() {
            return progress;
        }

        @Override
        public void wantFrames(boolean wanted) {
            read = wanted;
        }

        @Override
        public void readLater() {
            readsScheduled++;
        }

        @Override
        public void abort(String reason) {
            abortedFor = reason;
        }
    }

    @Test
    void theQuotaFallsAsMoreConnectionsArePaused() {
        List<Client> clients = new ArrayList<>();
        while (clients.size() < 20) {
            clients.add(new Client().fillPipeline());
        }
        assertThat(flow.requestsPerReader()).isEqualTo(8);
        while (clients.size() < 200) {
            clients.add(new Client().fillPipeline());
        }
        assertThat(flow.requestsPerReader()).isOne();
        assertThat(holds).containsOnly(Hold.OUTSTANDING_LIMIT).hasSize(200);

        clients.forEach(client -> client.credit.releaseRequests());

        assertThat(flow.requestsPerReader()).isEqualTo(FlowControl.ITERATION_REQUESTS);
        assertThat(flow.outstanding()).isZero();
    }

    @Test
    void connectionsWithNewFramesShareTheQuotaUntilTheIterationEnds() {
        assertThat(new Client().credit.tryTakeFrame(100)).isTrue();
        assertThat(flow.requestsPerReader()).isEqualTo(FlowControl.ITERATION_REQUESTS / 2);

        flow.endOfIteration();

        assertThat(flow.requestsPerReader()).isEqualTo(FlowControl.ITERATION_REQUESTS);
    }

    @Test
    void framesBeyondTheQuotaWaitWhileTheConnectionIsSuspended() {
        Client client = new Client();
        for (int i = 0; i < ReadQuota.FRAMES_MAX; i++) {
            assertThat(client.credit.tryTakeFrame(100)).isTrue();
        }
        assertThat(client.credit.tryTakeFrame(100)).isFalse();
        assertThat(holds).containsExactly(Hold.READ_QUOTA);

        client.credit.setSuspended(true);
        assertThat(client.credit.tryResumeReading()).isFalse();
        client.credit.setSuspended(false);

        assertThat(client.readsScheduled).isEqualTo(2);
        assertThat(client.credit.tryResumeReading()).isTrue();
        assertThat(client.credit.tryTakeFrame(100)).isTrue();
    }

    @Test
    void aConnectionIsReadOnlyWhenNothingPausesOrSuspendsIt() {
        Client client = new Client().fillPipeline();
        client.credit.setSuspended(true);
        client.credit.setSuspended(false);
        assertThat(client.read).isFalse();

        client.credit.setSuspended(true);
        client.credit.onAnswered(1, 100);
        flow.afterFlush();
        assertThat(client.read).isFalse();

        client.credit.setSuspended(false);
        assertThat(client.read).isTrue();
    }

    @Test
    void aReadingClientMayExceedItsLimitWhileTheTotalIsLow() {
        Client client = new Client().queue(1).queue(3 * CLIENT_BYTES);
        assertThat(client.abortedFor).isNull();

        assertThat(new Client().queue(1).queue(CLIENT_BYTES - 1).abortedFor)
                .as("another client within its own limit")
                .isNull();

        assertThat(client.queue(1).abortedFor).contains("the limit is " + CLIENT_BYTES);
    }

    @Test
    void aClientAboveItsLimitIsAbortedOnceItStopsReading() {
        Client client = new Client().queue(1).queue(2 * CLIENT_BYTES);
        nanos += SIX_SECONDS;
        client.progress = true;
        assertThat(client.credit.checkProgress()).isTrue();
        assertThat(client.abortedFor).isNull();

        nanos += SIX_SECONDS;
        client.progress = false;
        assertThat(client.credit.checkProgress()).isFalse();
        assertThat(client.abortedFor).contains("not reading");

        client.credit.onOutputGone();
        assertThat(outbound.backlogBytes() + outbound.queuedBytes()).isZero();
    }

    @Test
    void aStuckClientWhoseResponseDelaysOthersIsAborted() {
        Client client = new Client().queue(20 * CLIENT_BYTES);
        assertThat(flow.allowsLargeResponse()).isFalse();
        client.credit.checkProgress();
        assertThat(client.abortedFor).isNull();

        nanos += SIX_SECONDS;
        client.credit.checkProgress();

        assertThat(client.abortedFor).contains("waiting for that memory");
    }
}
