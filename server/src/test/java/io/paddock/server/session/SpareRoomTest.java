package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two loops with a share of 10 outstanding requests each, and 150 to borrow. */
class SpareRoomTest {

    private static final int SHARE = 10;
    private static final int SPARE = 150;

    private final ShardBench bench = new ShardBench(new ShardOptions(2000, 20_000, SHARE));
    private int left = SPARE;

    private final SpareRoom spare = new SpareRoom() {
        @Override
        public int borrow(int requests) {
            int loan = Math.min(requests, left);
            left -= loan;
            return loan;
        }

        @Override
        public void giveBack(int requests) {
            left += requests;
        }
    };

    private final Client one = clientOfNewLoop();
    private final Client other = clientOfNewLoop();

    @Test
    void oneClientMayHaveAllOfItAndTheOtherLoopKeepsItsShare() {
        assertThat(writeUntilStopped(one)).isEqualTo(SHARE + SPARE + 1);
        assertThat(writeUntilStopped(other)).isEqualTo(SHARE + 1);
        bench.settle();
        assertThat(left).isEqualTo(SPARE);
        assertThat(writeUntilStopped(other)).isEqualTo(SHARE + SPARE + 1);
    }

    @Test
    void aLimitThatWasRaisedFarIsThereForOneClientToo() {
        left = 10_000;
        assertThat(writeUntilStopped(one)).isEqualTo(SHARE + 10_000 + 1);
    }

    @Test
    void theMoreClientsStallTheLessEachMaySendBeyondTheLimit() {
        ShardBench alone = new ShardBench(new ShardOptions(2000, 20_000, SHARE));
        List<Client> crowd = Stream.generate(alone::connected).limit(200).toList();
        crowd.subList(0, 20).forEach(each -> writeUntilStopped(each));
        assertThat(alone.shard.excessOfEach()).isEqualTo(8);
        crowd.subList(20, 200).forEach(each -> writeUntilStopped(each));
        assertThat(alone.shard.excessOfEach()).isOne();
        alone.settle();
        assertThat(alone.shard.excessOfEach()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void itComesBackWhenTheClientLeaves() {
        writeUntilStopped(one);
        one.disconnect();
        bench.settle();
        assertThat(left).isEqualTo(SPARE);
    }

    @Test
    void aClientThatTakesNothingKeepsNone() {
        one.writable = false;
        for (int i = 0; i < 100; i++) {
            one.send(Client.getData("/"));
        }
        one.endBurst();
        assertThat(left).isEqualTo(SPARE);
    }

    @Test
    void overtakenRepliesOfAllLoopsShareTheirBytes() {
        int replyBytes = 16_000 + NodeReads.PART_BYTES;
        int own = Overtaking.REPLY_BYTES_MAX / replyBytes;
        Client first = readerOfNewLoop();
        Client second = readerOfNewLoop();
        first.ok(Client.setData("/", "x".repeat(16_000)));
        left = 10 * replyBytes + 1;

        assertThat(readsPassed(first)).isEqualTo(own + 10);
        assertThat(readsPassed(second)).isEqualTo(own);
        first.disconnect();
        bench.settle();
        assertThat(second.taken()).hasSize(200);
        assertThat(left).isEqualTo(10 * replyBytes + 1);

        bench.hasRoomForBursts = false;
        assertThat(readsPassed(second)).as("while much waits for slow clients").isEqualTo(own);
    }

    private Client readerOfNewLoop() {
        SessionShard shard = bench.addShard(new ShardOptions(2000, 20_000, 1_000));
        shard.allowLongReplies(spare, 0);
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
        SessionShard shard = bench.addShard();
        shard.borrowFrom(spare);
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
