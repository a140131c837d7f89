package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.Ping;
import io.paddock.server.replica.Submission;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GradualCloseTest {

    private final ShardBench bench = new ShardBench();

    private boolean pollAfter(GradualClose closing, long ms) {
        bench.nowMs += ms;
        return closing.poll();
    }

    @Test
    void idleConnectionsCloseOneAfterTheOtherAndUnusedOnesStay() {
        List<Client> clients = Stream.generate(bench::connected).limit(4).toList();
        Client unused = bench.client();
        GradualClose closing = bench.shard.closeGradually(() -> true, 400);

        for (int closed = 1; closed <= 4; closed++) {
            pollAfter(closing, closed == 1 ? 0 : 100 - GradualClose.POLL_MS);
            assertThat(pollAfter(closing, GradualClose.POLL_MS)).isEqualTo(closed == 4);
            assertThat(clients).filteredOn(client -> client.closed).hasSize(closed);
        }
        assertThat(unused.closed).isFalse();
    }

    @Test
    void aBusyClientGetsTheResponsesToAllThatWasReadAndNothingElseTakesEffect() {
        Client busy = bench.connected();
        int read = busy.send(Client.create("/read"));
        busy.endBurst();
        GradualClose closing = bench.shard.closeGradually(() -> true, 0);
        pollAfter(closing, 0);
        assertThat(pollAfter(closing, GradualClose.IDLE_WAIT_MS)).isFalse();

        busy.send(Client.create("/ignored"));
        bench.settle();

        assertThat(closing.poll()).isTrue();
        assertThat(busy.closed).isTrue();
        assertThat(busy.takeXids()).containsExactly(read);
        bench.connected().ok(Client.create("/ignored"));
    }

    /** The client trusts its session after each response that it still gets (G6). */
    @Test
    void aDiscardedRequestKeepsTheSessionAlive() {
        Client stuck = bench.connected();
        stuck.send(Client.create("/a"));
        stuck.endBurst();
        GradualClose closing = bench.shard.closeGradually(() -> true, 0);
        pollAfter(closing, 0);
        assertThat(pollAfter(closing, GradualClose.IDLE_WAIT_MS)).isFalse();
        bench.shard.reportHeartbeats();
        bench.submitted.clear();

        stuck.send(new Ping());
        bench.shard.reportHeartbeats();

        assertThat(bench.submitted)
                .containsExactly(new Submission.Touched(List.of(stuck.session), List.of(bench.nowMs)));
    }

    @Test
    void aConnectionWhoseWriteGetsNoResponseClosesAfterTheLimit() {
        Client stuck = bench.connected();
        stuck.send(Client.create("/a"));
        stuck.endBurst();
        GradualClose closing = bench.shard.closeGradually(() -> true, 0);
        pollAfter(closing, 0);

        assertThat(pollAfter(closing, GradualClose.RESPONSE_WAIT_MS - 1)).isFalse();
        assertThat(pollAfter(closing, 1)).isTrue();
        assertThat(stuck.closed).isTrue();
    }

    @Test
    void aConnectionCountsOnlyForTheFirstCommandThatClosesIt() {
        bench.connected();
        bench.connected().disconnect();
        GradualClose first = bench.shard.closeGradually(() -> true, 0);
        GradualClose second = bench.shard.closeGradually(() -> true, 0);
        for (int i = 0; i < 2; i++) {
            first.poll();
            second.poll();
        }

        assertThat(List.of(first.closed(), second.closed())).containsExactly(1, 0);
    }
}
