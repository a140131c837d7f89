package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.flow.ClientMemory;
import io.paddock.server.session.notify.ClientStateOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on watches, identities and connections, over two event loops. */
class ClientStateLimitTest {
    private static final long LIMIT = 1 << 20;
    private static final long OVERDRAFT = LIMIT / 8;

    private long limit = LIMIT;
    private final ClientMemory memory = new ClientMemory(() -> limit, OVERDRAFT);
    private final ShardBench bench =
            new ShardBench(new ShardSettings().clientState(new ClientStateOptions(memory, ClientMemory.NO_LIMIT)));
    private final SessionShard otherLoop = bench.addShard();
    private int paths;

    @ParameterizedTest
    @ValueSource(ints = {0, 3_000, 100_000})
    void aLeakerIsRefusedAndKeepsItsWatches(int padding) {
        Client leaker = bench.connected();
        assertThat(leaker.error(watch("/first"))).isEqualTo(ErrorCode.NO_NODE);
        leak(leaker, padding);
        bench.pass(250);

        assertThat(memory.usedBytes()).isBetween(LIMIT / 2, LIMIT * 9 / 10);
        assertThat(leaker.error(watch("/first"))).as("a watch that it has").isEqualTo(ErrorCode.NO_NODE);
        bench.connected().ok(Client.create("/first"));
        assertThat(leaker.taken()).containsExactly("NODE_CREATED /first");
        assertLockWaiterWorks();
    }

    @Test
    void everyKindOfWatchIsRefusedAndNotSet() {
        Client writer = bench.connected();
        Path path = Path.of("/" + "n".repeat(20_000));
        writer.ok(Client.create(path.toString()));
        writer.ok(Client.setData(path.toString(), "x".repeat(100_000)));
        Client leaker = bench.connected();
        leak(leaker, 0);

        assertThat(Stream.of(
                        Client.watchData(path.toString()),
                        new GetChildren(path, true),
                        new AddWatch(path, AddWatchMode.PERSISTENT),
                        new AddWatch(path, AddWatchMode.PERSISTENT_RECURSIVE)))
                .allSatisfy(request -> assertThat(leaker.error(request)).isEqualTo(ErrorCode.QUOTA_EXCEEDED));
        leaker.ok(Client.getData(path.toString()));
        writer.ok(Client.delete(path.toString()));
        assertThat(leaker.taken()).isEmpty();
    }

    @Test
    void aLeakerWithManyConnectionsLeavesTheReserveToOthers() {
        List<Client> leakers = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            leakers.add(bench.client(i % 2 == 0 ? bench.shard : otherLoop).connect());
        }
        for (int round = 0; round < 400; round++) {
            leakers.stream().filter(each -> !each.closed).forEach(each -> each.send(watch(nextPath(0))));
            bench.settle();
        }
        assertThat(memory.usedBytes()).isBetween(LIMIT * 8 / 10, LIMIT * 9 / 10);
        assertLockWaiterWorks();
    }

    @Test
    void aGrowingClientDisplacesTheLeakerOfAnotherLoop() {
        Client leaker = bench.connected();
        leak(leaker, 0);
        Client cache = bench.client(otherLoop).connect();
        for (int i = 0; i < 4_000; i++) {
            assertThat(cache.error(watch(nextPath(0)))).isEqualTo(ErrorCode.NO_NODE);
            bench.nowMs++;
        }
        assertThat(leaker.closed).isTrue();
        assertThat(cache.closed).isFalse();
    }

    @Test
    void aClientThatCannotRestoreBesideALeakerSucceedsAtItsNextAttempt() {
        Client leaker = bench.connected();
        leak(leaker, 0);
        Client cache = bench.client(otherLoop).connect();
        SetWatches watches = restore(3_000);
        assertThat(cache.error(watches)).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        bench.pass(250);

        assertThat(leaker.closed).isTrue();
        bench.client(otherLoop).resume(cache).ok(watches);
    }

    @Test
    void aShrinkingLimitClosesOnlyTheLeakerAndFreesItsMemory() {
        Client cache = bench.connected();
        cache.ok(restore(1_000));
        Client leaker = bench.connected();
        leak(leaker, 0);

        limit = LIMIT / 5;
        assertLockWaiterWorks();
        bench.pass(250);

        assertThat(leaker.closed).isTrue();
        assertThat(cache.closed).isFalse();
        assertThat(memory.usedBytes()).isLessThan(limit * 3 / 4);
    }

    @Test
    void aRefusedRestoreSetsTheZxidBackAndIsNotRepeatedSoon() {
        Client leaker = bench.connected();
        leaker.ok(Client.create("/later"));
        Client.Frame last;
        do {
            last = leaker.ask(restore(1_000));
        } while (last.header().err() == 0);
        assertThat(last.header().zxid()).isEqualTo(1);
        assertThat(leaker.taken()).as("further responses").isEmpty();
        assertThat(leaker.closed).isTrue();
        bench.shard.onDeadline();
        bench.pass(250);
        assertThat(memory.usedBytes()).isLessThan(LIMIT / 10);

        Client again = bench.client(otherLoop).resume(leaker);
        assertThat(again.error(restore(1))).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        assertThat(again.closed).isTrue();

        limit = 2 * LIMIT;
        bench.client().resume(leaker).ok(restore(1_000));
    }

    @Test
    void identitiesCount() {
        Client leaker = bench.connected();
        for (int i = 0; i < 10_000 && !leaker.closed; i++) {
            leaker.call(-4, new Auth(0, "digest", ("user" + i + ":secret").getBytes(StandardCharsets.UTF_8)));
            assertThat(memory.usedBytes()).isLessThan(LIMIT);
        }
        assertThat(leaker.closed).isTrue();
        assertThat(memory.usedBytes()).isLessThan(LIMIT / 10);
    }

    @Test
    void aFloodOfConnectionsIsRefusedAndTheOlderClientsStay() {
        Client cache = bench.connected();
        cache.ok(restore(1_000));
        Client newest;
        do {
            newest = bench.client().knock(0, 5000, 0, new byte[16]);
            bench.settle();
        } while (newest.hasResponse());
        assertThat(newest.closed).isTrue();
        assertThat(memory.usedBytes()).isBetween(LIMIT * 9 / 10, LIMIT);

        limit = LIMIT / 2;
        bench.pass(2_500);
        assertThat(memory.usedBytes()).isLessThanOrEqualTo(limit + OVERDRAFT);
        assertThat(cache.closed).isFalse();
    }

    @Test
    void openConnectionsMayExceedAFallenLimitByTheOverdraft() {
        List<Client> clients = Stream.generate(bench::connected).limit(100).toList();
        limit = memory.usedBytes() - OVERDRAFT / 2;
        bench.pass(500);
        assertThat(clients).noneMatch(client -> client.closed);
        assertThat(bench.client().resume(clients.get(0)).closed)
                .as("a new connection")
                .isTrue();

        limit -= OVERDRAFT;
        bench.pass(1_000);
        assertThat(memory.usedBytes()).isBetween(limit + OVERDRAFT * 9 / 10, limit + OVERDRAFT);
    }

    @Test
    void theLargestConnectionIsNotClosedDuringItsRestoreAndNoOtherInItsPlace() {
        Client cache = bench.connected();
        cache.ok(restore(500));
        bench.pass(1_000);
        Client restoring = bench.connected();
        restoring.ok(restore(5_000));

        limit = LIMIT / 8;
        bench.pass(750);
        assertThat(restoring.closed).isFalse();
        bench.pass(500);
        assertThat(restoring.closed).isTrue();
        assertThat(cache.closed).isFalse();
    }

    @Test
    void theNewestConnectionIsNotClosedDuringItsRestore() {
        List<Client> older = Stream.generate(bench::connected).limit(100).toList();
        Client restoring = bench.connected();
        restoring.ok(restore(1));

        limit = LIMIT / 8;
        bench.pass(250);
        assertThat(older).anyMatch(client -> client.closed);
        assertThat(restoring.closed).isFalse();
    }

    @Test
    void aRestoreWithoutEndDoesNotProtectAConnection() {
        Client leaker = bench.connected();
        leaker.ok(restore(5_000));
        for (int i = 0; i < 12; i++) {
            bench.pass(500);
            leaker.ok(restore(0));
        }
        limit = LIMIT / 8;
        bench.pass(250);
        assertThat(leaker.closed).isTrue();
    }

    @Test
    void firedWatchesEndTheWarning() {
        Client watcher = bench.connected();
        watcher.ok(restore(2_000));
        limit = (watcher.connection.link().heapBytes() * 2L
                        + bench.shard.watches().heapBytes())
                * 100
                / 83;
        Client writer = bench.connected();
        for (int i = 0; i < 1_000; i++) {
            writer.send(Client.create("/" + i));
        }
        bench.settle();
        bench.pass(250);

        assertThat(watcher.taken()).hasSize(1_000);
        assertThat(memory.usedBytes()).isLessThan(limit * 3 / 4);
    }

    @Test
    void theEndOfATermReturnsAllMemory() {
        leak(bench.connected(), 0);
        bench.shard.closeAll();
        otherLoop.closeAll();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void aSessionWatchesAtMostTheConfiguredNumberOfPaths() {
        ShardBench limited =
                new ShardBench(new ShardSettings().clientState(new ClientStateOptions(ClientMemory.unlimited(), 2)));
        Client client = limited.connected();
        assertThat(Stream.of("/a", "/b", "/c", "/a").map(path -> client.error(watch(path))))
                .containsExactly(ErrorCode.NO_NODE, ErrorCode.NO_NODE, ErrorCode.QUOTA_EXCEEDED, ErrorCode.NO_NODE);
        client.ok(Client.create("/a"));
        assertThat(client.error(watch("/c"))).isEqualTo(ErrorCode.NO_NODE);
        limited.connected().ok(restore(3));
    }

    private void assertLockWaiterWorks() {
        Client holder = bench.connected();
        holder.ok(Client.create("/lock"));
        Client waiter = bench.client(otherLoop).connect();
        waiter.ok(Client.watchData("/lock"));
        holder.ok(Client.delete("/lock"));
        assertThat(waiter.taken()).containsExactly("NODE_DELETED /lock");
    }

    private void leak(Client leaker, int padding) {
        while (leaker.error(watch(nextPath(padding))) != ErrorCode.QUOTA_EXCEEDED) {
            assertThat(paths).as("watches without a refusal").isLessThan(100_000);
        }
    }

    private SetWatches restore(int count) {
        List<Path> missing =
                IntStream.range(0, count).mapToObj(i -> Path.of(nextPath(0))).toList();
        return new SetWatches(OpCode.SET_WATCHES, 1, List.of(), missing, List.of(), List.of(), List.of());
    }

    private String nextPath(int padding) {
        return "/" + paths++ + "x".repeat(padding);
    }

    private static Exists watch(String path) {
        return new Exists(Path.of(path), true);
    }
}
