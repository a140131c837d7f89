package io.paddock.server.session;

import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static io.paddock.server.session.Client.watchData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetChildren;
import io.paddock.server.replica.stream.Applied;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which shards must be woken for a new batch in the stream. */
class ShardWakeupTest {

    private final ShardBench bench = new ShardBench();
    private final SessionShard other = bench.addShard();
    private final Client writer = bench.connected();
    private final Client bystander = bench.client(other).connect();

    @BeforeEach
    void createAZnode() {
        writer.ok(Client.create("/a"));
    }

    @Test
    void aWriteWakesOnlyTheShardOfItsClient() {
        Applied link = carriedOut(setData("/a", "new"));

        assertThat(bench.shard.wakeFilter().matches(link)).isTrue();
        assertThat(other.wakeFilter().matches(link)).isFalse();
    }

    @Test
    void aLargeWriteWakesOtherShardsToReleaseItsMemory() {
        assertThat(other.wakeFilter().matches(carriedOut(setData("/a", "x".repeat(100_000)))))
                .isTrue();
    }

    @Test
    void aShardThatWasNotWokenStillReadsTheLatestState() {
        Applied link = null;
        for (int i = 0; i < 10; i++) {
            link = carriedOut(setData("/a", "new " + i));
        }

        bystander.send(getData("/a"));
        bystander.endBurst();

        assertThat(bystander.next().header().zxid()).isEqualTo(link.lastZxid());
    }

    @Test
    void aChangeWakesAShardFromItsFirstWatchUntilAReadFindsNoWatchLeft() {
        bystander.ok(watchData("/a"));
        assertThat(other.wakeFilter().matches(carriedOut(setData("/a", "new")))).isTrue();
        bench.publish();
        assertThat(bystander.next().event()).isNotNull();

        bystander.ok(getData("/a"));
        assertThat(other.wakeFilter().matches(carriedOut(setData("/a", "newer"))))
                .isFalse();
    }

    @Test
    void aFailedWriteDoesNotWakeAWatchingShard() {
        bystander.ok(watchData("/a"));

        assertThat(other.wakeFilter().matches(carriedOut(setData("/missing", "new"))))
                .isFalse();
    }

    @Test
    void aChangeOfAnUnwatchedPathDoesNotWakeAWatchingShard() {
        writer.ok(Client.create("/b"));
        bystander.ok(watchData("/a"));

        assertThat(other.wakeFilter().matches(carriedOut(setData("/b", "new")))).isFalse();
    }

    @Test
    void aNewChildWakesAShardThatWatchesItsParent() {
        bystander.ok(new GetChildren(Path.of("/a"), true));

        assertThat(other.wakeFilter().matches(carriedOut(Client.create("/a/b"))))
                .isTrue();
    }

    @Test
    void aChangeWakesAShardWithARecursiveWatchOnAnAncestor() {
        writer.ok(Client.create("/a/b"));
        writer.ok(Client.create("/a/b/c"));
        writer.ok(Client.create("/d"));
        bystander.ok(new AddWatch(Path.of("/a"), AddWatchMode.PERSISTENT_RECURSIVE));

        assertThat(other.wakeFilter().matches(carriedOut(setData("/a/b/c", "new"))))
                .isTrue();
        assertThat(other.wakeFilter().matches(carriedOut(setData("/d", "new")))).isFalse();
    }

    @Test
    void aNewSessionWakesOnlyTheShardOfItsClient() {
        bench.client().knock(0, 10_000, 0, new byte[16]).endBurst();
        bench.deliver();
        Applied link = bench.sync();

        assertThat(link.opened()).hasSize(1);
        assertThat(bench.shard.wakeFilter().matches(link)).isTrue();
        assertThat(other.wakeFilter().matches(link)).isFalse();
    }

    @Test
    void aClosedSessionWakesOnlyItsOwnShard() {
        other.closeSession(other.connectionOf(bystander.session));
        bench.deliver();
        Applied link = bench.sync();

        assertThat(link.answers()).isEmpty();
        assertThat(other.wakeFilter().matches(link)).isTrue();
        assertThat(bench.shard.wakeFilter().matches(link)).isFalse();
    }

    @Test
    void aSessionThatMovesWakesItsPreviousShard() {
        bench.client().knock(0, 10_000, bystander.session, bystander.password).endBurst();
        bench.deliver();

        assertThat(other.wakeFilter().matches(bench.sync())).isTrue();
    }

    private Applied carriedOut(ClientRequest request) {
        writer.send(request);
        writer.endBurst();
        bench.deliver();
        return bench.sync();
    }
}
