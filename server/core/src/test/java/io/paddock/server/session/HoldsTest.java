package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.flow.Hold;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each delay of a request reaches the metrics with its reason. FlowControlTest and LongRepliesTest cover the other reasons. */
class HoldsTest {

    private final RecordedLimits limits = new RecordedLimits();
    private final ShardBench bench =
            new ShardBench(new ShardSettings().listener(limits).batchesWrites(true));
    private final Client client = bench.connected();

    @Test
    void requestsThatWaitForNothingCountNoHold() {
        client.ok(Client.create("/a"));
        client.ok(Client.getData("/a"));

        assertThat(limits.holds).isEmpty();
    }

    @Test
    void aRequestBeforeItsSession() {
        bench.client().knock(0, 5000, 0, new byte[16]).send(Client.getData("/"));

        assertThat(limits.holds).containsExactly(Hold.HANDSHAKE);
    }

    @Test
    void aReadForAFullSocketCountsOnce() {
        client.writable = false;
        send(client, Client.getData("/"));
        send(client, Client.getData("/"));

        assertThat(limits.holds).containsExactly(Hold.SLOW_CLIENT);
    }

    @Test
    void aWriteAfterARequestThatCannotBeDeferred() {
        client.send(Client.create("/a"));
        client.send(WatchEventsTest.setWatches(0, List.of("/a"), List.of(), List.of()));
        send(client, Client.create("/b"));

        assertThat(limits.holds).containsExactly(Hold.EARLIER_REQUEST);
    }

    @Test
    void readsBeyondTheWorkBudget() {
        client.ok(Client.setData("/", "x".repeat(900_000)));
        for (int i = 0; i < 20; i++) {
            client.send(Client.getData("/"));
        }
        client.endBurst();

        assertThat(limits.holds).containsExactly(Hold.WORK_BUDGET);
    }

    @Test
    void aReadAfterABacklogOfEvents() {
        String path = "/" + "x".repeat(500_000);
        Client writer = bench.client(bench.addShard(new ShardSettings())).connect();
        writer.ok(Client.create(path));
        client.ok(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        for (int i = 0; i < 10; i++) {
            send(writer, Client.setData(path, "new"));
        }
        bench.deliver();
        bench.sync();

        send(client, Client.getData("/"));

        assertThat(limits.holds).containsExactly(Hold.EVENT_BACKLOG);
    }

    @Test
    void aWriteThatWaitsForOtherClientsCountsOnce() {
        Client other = bench.connected();
        for (int i = 0; i < 2; i++) {
            client.send(Client.setData("/", "a"));
            other.ok(Client.setData("/", "b"));
        }

        send(client, Client.setData("/", "a"));
        client.endBurst();

        assertThat(limits.holds).containsExactly(Hold.WRITE_BATCH);
    }

    private static void send(Client sender, ClientRequest request) {
        sender.send(request);
        sender.endBurst();
    }
}
