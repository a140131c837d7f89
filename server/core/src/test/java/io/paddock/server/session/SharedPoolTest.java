package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.flow.SharedPool;
import io.paddock.server.read.NodeReads;
import io.paddock.server.session.pipeline.DeferredReads;
import org.junit.jupiter.api.Test;

/** Two loops with a share of 10 outstanding requests each, and 150 to borrow. */
class SharedPoolTest {

    private static final int SHARE = 10;
    private static final int SPARE = 150;

    private final ShardBench bench = new ShardBench(new ShardSettings().outstandingMax(SHARE));
    private final SharedPool spare = new SharedPool(SPARE);

    private final Client one = clientOfNewLoop();
    private final Client other = clientOfNewLoop();

    @Test
    void oneClientMayBorrowTheWholePoolAndTheOtherLoopKeepsItsShare() {
        assertThat(writeUntilStopped(one)).isEqualTo(SHARE + SPARE + 1);
        assertThat(writeUntilStopped(other)).isEqualTo(SHARE + 1);
        bench.settle();
        assertThat(spare.available()).isEqualTo(SPARE);
        assertThat(writeUntilStopped(other)).isEqualTo(SHARE + SPARE + 1);
    }

    @Test
    void oneClientMayBorrowTheWholeOfAVeryLargePool() {
        spare.giveBack(10_000 - SPARE);
        for (int round = 0; round < 4; round++) { // The connection's write window has to grow first.
            writeUntilStopped(one);
            bench.settle();
        }
        assertThat(writeUntilStopped(one)).isEqualTo(SHARE + 10_000 + 1);
    }

    @Test
    void borrowedSlotsAreReturnedWhenTheClientDisconnects() {
        writeUntilStopped(one);
        one.disconnect();
        bench.settle();
        assertThat(spare.available()).isEqualTo(SPARE);
    }

    @Test
    void aClientThatStopsReadingKeepsNoBorrowedSlots() {
        one.writable = false;
        for (int i = 0; i < 100; i++) {
            one.send(Client.getData("/"));
        }
        one.endBurst();
        assertThat(spare.available()).isEqualTo(SPARE);
    }

    @Test
    void deferredReadsOfAllLoopsShareOneMemoryPool() {
        int replyBytes = 16_000 + NodeReads.PART_BYTES;
        int own = DeferredReads.CONNECTION_BYTES_MAX / replyBytes;
        Client first = readerOfNewLoop();
        Client second = readerOfNewLoop();
        first.ok(Client.setData("/", "x".repeat(16_000)));
        spare.giveBack(10 * replyBytes + 1 - SPARE);

        assertThat(readsPassed(first)).isEqualTo(own + 10);
        assertThat(readsPassed(second)).isEqualTo(own);
        first.disconnect();
        bench.settle();
        assertThat(second.taken()).hasSize(200);
        assertThat(spare.available()).isEqualTo(10 * replyBytes + 1);

        bench.outbound.useSpare();
        assertThat(readsPassed(second))
                .as("while much output is queued for slow clients")
                .isEqualTo(own);
    }

    private Client readerOfNewLoop() {
        SessionShard shard = bench.addShard(new ShardSettings().spareDeferredBytes(spare));
        return bench.client(shard).connect();
    }

    private int readsPassed(Client client) {
        int before = bench.submitted.size();
        for (int i = 0; i < 100; i++) {
            client.send(Client.create("/s", 2));
            client.send(Client.getData("/"));
        }
        client.endBurst();
        return bench.submitted.size() - before - 1;
    }

    private Client clientOfNewLoop() {
        SessionShard shard =
                bench.addShard(new ShardSettings().outstandingMax(SHARE).spareRequests(spare));
        return bench.client(shard).connect();
    }

    private static int writeUntilStopped(Client client) {
        int sent = 0;
        for (; client.read; sent++) {
            client.send(Client.setData("/", "x"));
        }
        client.endBurst();
        return sent;
    }
}
