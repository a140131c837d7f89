package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Sync;
import io.paddock.server.flow.ByteSemaphore;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.flow.TrafficMemory;
import io.paddock.server.session.pipeline.RequestThrottleOptions;
import io.paddock.server.session.pipeline.ServingMode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What clients see while the audit log is behind. Their sessions have a timeout of 5 s, unless a test chooses another. */
class AuditHoldTest {

    private boolean behind;
    private final RecordedLimits limits = new RecordedLimits();
    private final ShardSettings settings =
            new ShardSettings().listener(limits).outstandingMax(10).auditIsBehind(() -> behind);

    @Test
    void writesWaitAndThenCompleteInOrderWithoutFurtherInput() {
        ShardBench bench = new ShardBench(settings);
        Client writer = bench.connected();
        behind = true;
        writer.send(Client.getData("/"));
        writer.send(Client.create("/a"));
        writer.send(Client.getData("/a"));
        writer.send(Client.delete("/a"));
        bench.settle();
        assertThat(writer.taken()).containsExactly("1:OK");
        assertThat(limits.holds).containsExactly(Hold.AUDIT_LOG);
        assertThat(bench.shard.deadlineNanos()).isNotZero();

        behind = false;
        bench.shard.onDeadline();
        bench.settle();
        assertThat(writer.taken()).containsExactly("2:OK", "3:OK", "4:OK");
        assertThat(bench.shard.deadlineNanos()).isZero();
    }

    @Test
    void heldWritesPauseTheirConnectionButLimitNoOtherRequest() {
        ShardBench bench = new ShardBench(
                settings.mode(ServingMode.ENSEMBLE).throttle(new RequestThrottleOptions(5, true, false, true, 0)));
        Client writer = bench.connected();
        Client leaving = bench.connected();
        leaving.ok(Client.create("/lock", 1));
        behind = true;
        flood(writer);
        assertThat(writer.read).isFalse();

        Client reader = bench.connected();
        IntStream.range(0, 5).forEach(i -> reader.send(Client.getData("/")));
        assertThat(reader.read).isTrue();
        reader.ok(new Sync(Path.ROOT));
        assertThat(reader.taken()).hasSize(5);
        leaving.send(9, OpCode.CLOSE_SESSION.code(), new byte[0]);
        bench.settle();
        assertThat(reader.error(Client.getData("/lock"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(writer.taken()).isEmpty();
    }

    @Test
    void aHeldClientKeepsItsSessionUntilItHasHadTimeToReconnect() {
        ShardBench bench = new ShardBench(settings);
        Client live = bench.connected();
        Client dead = bench.connected();
        Client idle = bench.connected();
        behind = true;
        flood(live);
        flood(dead);

        bench.pass(9_000);
        assertThat(live.closed).isTrue();
        assertThat(bench.tree.sessions()).containsKeys(live.session, dead.session);
        assertThat(bench.tree.sessions()).doesNotContainKey(idle.session);

        assertThat(bench.client().resume(live).response().isRefusal()).isFalse();
        bench.pass(3_000);
        assertThat(bench.tree.sessions()).containsOnlyKeys(live.session);
    }

    @Test
    void theHeldWritesOfAClientThatDisconnectsAreDropped() {
        ShardBench bench = new ShardBench(settings.throttle(new RequestThrottleOptions(5, false, false, true, 0)));
        Client held = bench.connected();
        Client throttled = bench.connected();
        behind = true;
        held.call(1, Client.create("/a"));
        bench.shard.onEndOfInput(held.connection);
        held.disconnect();
        throttled.send(Client.create("/a"));
        throttled.disconnect();
        bench.settle();

        behind = false;
        assertThat(bench.connected().error(Client.getData("/a"))).isEqualTo(ErrorCode.NO_NODE);
    }

    @Test
    void heldWritesGiveUpTheMemoryThatLargeReadsNeed() {
        ByteSemaphore requests = new ByteSemaphore(100_000);
        ShardBench bench = new ShardBench(settings.memory(new TrafficMemory(
                new ByteSemaphore(Long.MAX_VALUE),
                requests,
                new ByteSemaphore(Long.MAX_VALUE),
                MemoryBudget.LOOP_BUFFER_BYTES_MAX)));
        Client large = bench.client().knock(0, 20_000, 0, new byte[16]);
        Client small = bench.client().knock(0, 20_000, 0, new byte[16]);
        bench.settle();
        behind = true;
        large.call(1, Client.setData("/", "x".repeat(200_000)));
        small.call(1, Client.setData("/", "x"));
        Client reader = bench.client().knock(0, 20_000, 0, new byte[16]);
        bench.settle();
        assertThat(reader.connection.credit().tryReserveHeap(20_000, () -> {})).isFalse();

        bench.pass(5_000);
        assertThat(reader.connection.credit().tryReserveHeap(20_000, () -> {})).isTrue();
        assertThat(large.closed).isTrue();
        assertThat(small.closed).isFalse();
    }

    private static void flood(Client writer) {
        IntStream.range(0, 20).forEach(i -> writer.send(Client.setData("/", "new")));
        writer.endBurst();
    }
}
