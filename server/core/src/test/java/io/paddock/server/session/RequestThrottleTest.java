package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.server.session.pipeline.RequestThrottleOptions;
import io.paddock.server.tree.Tree;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The request throttler (server semantics, section 12), with a log that is on disk when the test says so. */
class RequestThrottleTest {

    private final RecordedLimits heard = new RecordedLimits();

    @Test
    void aRequestBehindAFullPipelineEntersWhenOneIsAnswered() {
        ShardBench server = throttled(2, true, false, true, 0);
        Client client = server.connected();
        for (int xid = 1; xid <= 5; xid++) {
            client.send(xid, create("/n" + xid));
        }
        server.shard.endOfBurst();
        assertThat(server.shard.throttled()).isEqualTo(3);
        assertThat(client.takeXids()).isEmpty();
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(1, 2);
        assertThat(server.shard.throttled()).isEqualTo(1);
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(3, 4, 5);
        assertThat(heard.count("waits")).isEqualTo(2);
        assertThat(server.shard.flow().outstanding()).isZero();
    }

    @Test
    void aStoppingShardReportsWhenItHasSubmittedTheLastThrottledWrite() {
        ShardBench server = throttled(1, true, false, true, 0);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, create("/b"));
        AtomicInteger reports = new AtomicInteger();
        server.shard.stopReading(reports::incrementAndGet);
        assertThat(reports).hasValue(0);
        server.syncAndPublish();
        assertThat(reports).hasValue(1);
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(1, 2);
        assertThat(reports).hasValue(1);
    }

    @Test
    void readsAndWritesOfAConnectionStayInOrderAndNobodyIsForgotten() {
        ShardBench server = throttled(1, true, false, true, 0);
        Client one = server.connected();
        Client other = server.connected();
        one.send(1, exists());
        one.send(2, create("/a"));
        other.send(1, create("/b"));
        one.send(3, exists());
        other.send(2, new Ping());
        server.shard.endOfBurst();
        assertThat(one.takeXids()).containsExactly(1);
        server.syncAndPublish();
        assertThat(one.takeXids()).containsExactly(2);
        server.syncAndPublish();
        assertThat(other.takeXids()).containsExactly(1, -2);
        assertThat(one.takeXids()).containsExactly(3);
    }

    @Test
    void readsThatWritesHavePassedLeaveRoomForMore() {
        ShardBench server = throttled(4, true, false, true, 0);
        Client client = server.connected();
        for (int round = 0; round < 2; round++) {
            long before = server.lastZxid;
            for (int xid = 1; xid <= 10; xid += 2) {
                client.send(xid, create("/n" + round + xid));
                client.send(xid + 1, exists());
            }
            server.shard.endOfBurst();
            assertThat(server.lastZxid - before)
                    .as("beside the read behind the last")
                    .isEqualTo(3);
            server.syncAndPublish();
            server.syncAndPublish();
            assertThat(client.takeXids()).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        }
    }

    @Test
    void whoWaitedTooLongIsAnsweredThrottledOpInOrderWithoutATransaction() {
        ShardBench server = throttled(1, true, false, true, 50);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, create("/b"));
        client.send(3, exists());
        client.send(4, new Ping());
        server.shard.endOfBurst();
        server.nowMs += 51;
        server.syncAndPublish();
        long zxid = server.tree.lastZxid();
        assertThat(client.takeReplies())
                .containsExactly(
                        new ReplyHeader(1, zxid, 0),
                        new ReplyHeader(2, zxid, ErrorCode.THROTTLED_OP),
                        new ReplyHeader(3, zxid, ErrorCode.THROTTLED_OP),
                        new ReplyHeader(-2, zxid, 0));
        assertThat(server.lastZxid).isEqualTo(zxid);
        assertThat(server.tree.find(Path.of("/b"))).isEqualTo(Tree.NONE);
        assertThat(heard.count("throttled")).isEqualTo(2);
        assertThat(heard.events).contains("entered after 51");
    }

    @Test
    void itIsTurnedOnAndOffWhileRequestsAreOnTheirWay() {
        ShardBench server = throttled(0, true, false, true, 0);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, create("/b"));
        server.shard.tune(withLimit(1));
        for (int xid = 3; xid <= 5; xid++) {
            client.send(xid, create("/n" + xid));
        }
        server.shard.endOfBurst();
        assertThat(server.shard.throttled()).as("those of before count").isEqualTo(3);
        server.syncAndPublish();
        assertThat(server.shard.throttled()).isEqualTo(2);

        server.shard.tune(withLimit(0));
        client.send(6, exists());
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(1, 2, 3, 4, 5, 6);
    }

    private ShardOptions withLimit(int requestsMax) {
        RequestThrottleOptions throttle = new RequestThrottleOptions(requestsMax, true, false, true, 0);
        return new ShardSettings().throttle(throttle).options();
    }

    @Test
    void closeSessionOutlivesAReadThatWasWaitingWhenItsClientHungUp() {
        ShardBench server = throttled(2, true, false, true, 0);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, exists());
        client.send(3, new CloseSession());
        server.shard.endOfBurst();
        server.shard.onEndOfInput(client.connection);
        server.shard.onClosed(client.connection);
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(server.tree.sessions()).isEmpty();
    }

    @Test
    void closeSessionIsNeverThrottled() {
        ShardBench server = throttled(1, true, false, true, 50);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, new CloseSession());
        server.shard.endOfBurst();
        server.nowMs += 5_000;
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(client.takeReplies()).extracting(ReplyHeader::err).containsExactly(0, 0);
        assertThat(client.closed).isTrue();
        assertThat(server.tree.sessions()).isEmpty();
    }

    @Test
    void whatAnEarlierCheckRefusedIsNotThrottled() {
        ShardBench server = throttled(1, true, false, true, 50);
        Client client = server.connected();
        client.send(1, create("/a"));
        client.send(2, OpCode.CHECK.code(), new byte[0]);
        server.shard.endOfBurst();
        server.nowMs += 51;
        server.syncAndPublish();
        assertThat(client.takeReplies().get(1)).isEqualTo(new ReplyHeader(2, -1, ErrorCode.UNIMPLEMENTED));
    }

    @Test
    void whatAClientLeftBehindAtTheThrottleIsDropped() {
        ShardBench server = throttled(1, true, false, true, 0);
        Client gone = server.connected();
        Client other = server.connected();
        for (int xid = 1; xid <= 4; xid++) {
            gone.send(xid, create("/n" + xid));
        }
        gone.send(5, new CloseSession());
        other.send(1, create("/other"));
        server.shard.endOfBurst();
        gone.disconnect();
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(other.takeXids()).containsExactly(1);
        assertThat(server.tree.find(Path.of("/n1"))).isNotEqualTo(Tree.NONE);
        assertThat(server.tree.find(Path.of("/n2"))).isEqualTo(Tree.NONE);
        assertThat(server.tree.sessions()).hasSize(2);
        assertThat(heard.count("stale dropped")).isEqualTo(1);
        assertThat(heard.count("stale reply")).isEqualTo(1);
        assertThat(server.shard.throttled()).isZero();
    }

    @Test
    void aCloseSessionThatAloneWasLeftBehindIsCarriedOut() {
        ShardBench server = throttled(1, true, false, true, 0);
        Client gone = server.connected();
        gone.send(1, create("/a"));
        gone.send(2, new CloseSession());
        server.shard.endOfBurst();
        gone.disconnect();
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(server.tree.sessions()).isEmpty();
    }

    @Test
    void withoutDroppingWhatWasLeftBehindIsCarriedOut() {
        ShardBench server = throttled(1, false, false, true, 0);
        Client gone = server.connected();
        gone.send(1, create("/a"));
        gone.send(2, create("/b"));
        gone.send(3, exists());
        server.shard.endOfBurst();
        gone.disconnect();
        server.syncAndPublish();
        server.syncAndPublish();
        assertThat(server.tree.find(Path.of("/b"))).isNotEqualTo(Tree.NONE);
        assertThat(heard.count("stale")).isEqualTo(2);
        Client next = server.connected();
        next.call(1, exists());
        assertThat(next.takeXids()).as("room is free again").containsExactly(1);
    }

    @Test
    void whatWaitsLongerThanItsSessionTimeoutCanCloseTheConnection() {
        ShardBench server = throttled(1, true, true, true, 0);
        Client client = server.connected();
        for (int xid = 1; xid <= 3; xid++) {
            client.send(xid, create("/n" + xid));
        }
        server.shard.endOfBurst();
        server.nowMs += 5000 + 1;
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(1);
        assertThat(client.closed).isTrue();
        assertThat(server.shard.flow().outstanding()).isZero();
        assertThat(heard.count("stale dropped")).isEqualTo(1);
        assertThat(server.tree.find(Path.of("/n2"))).isEqualTo(Tree.NONE);
    }

    @Test
    void aClientThatDoesNotTakeItsRepliesKeepsNobodyElseOut() {
        ShardBench server = throttled(2, true, false, true, 0);
        Client slow = server.connected();
        Client other = server.connected();
        slow.writable = false;
        for (int xid = 1; xid <= 5; xid++) {
            slow.send(xid, exists());
        }
        server.shard.endOfBurst();
        other.call(1, exists());
        assertThat(other.takeXids()).containsExactly(1);
        slow.writable = true;
        server.shard.onWritable(slow.connection);
        server.shard.endOfBurst();
        assertThat(slow.takeXids()).containsExactly(1, 2, 3, 4, 5);
        assertNoMoreThanTwoEnter(server, other);
    }

    @Test
    void aClientThatLeavesWithoutTakingItsRepliesLeavesTheThrottleAsItWas() {
        ShardBench server = throttled(2, true, false, true, 0);
        Client slow = server.connected();
        Client other = server.connected();
        slow.writable = false;
        for (int xid = 1; xid <= 5; xid++) {
            slow.send(xid, exists());
        }
        server.shard.endOfBurst();
        slow.disconnect();
        assertNoMoreThanTwoEnter(server, other);
    }

    private static void assertNoMoreThanTwoEnter(ShardBench server, Client client) {
        client.send(11, create("/a"));
        client.send(12, create("/b"));
        client.send(13, create("/c"));
        server.shard.endOfBurst();
        assertThat(server.shard.throttled()).isEqualTo(1);
        server.syncAndPublish();
        assertThat(client.takeXids()).containsExactly(11, 12);
    }

    @Test
    void withoutAMaximumNothingWaitsAndNothingIsThrottled() {
        ShardBench server = throttled(0, true, true, true, 1);
        Client client = server.connected();
        for (int xid = 1; xid <= 50; xid++) {
            client.send(xid, create("/n" + xid));
        }
        server.shard.endOfBurst();
        server.nowMs += 100;
        server.syncAndPublish();
        assertThat(client.takeReplies()).hasSize(50).allMatch(reply -> reply.err() == 0);
        assertThat(heard.events).containsExactly("connect admitted, deficit 0");
    }

    private ShardBench throttled(
            int requestsMax, boolean dropStale, boolean whenLate, boolean whenGone, int throttledAfterMs) {
        RequestThrottleOptions options =
                new RequestThrottleOptions(requestsMax, dropStale, whenLate, whenGone, throttledAfterMs);
        return ShardBench.delivering(new ShardSettings().throttle(options).listener(heard));
    }

    private static Create create(String path) {
        return new Create(OpCode.CREATE, Path.of(path), null, Acl.OPEN, 0, 0);
    }

    private static Exists exists() {
        return new Exists(Path.of("/"), false);
    }
}
