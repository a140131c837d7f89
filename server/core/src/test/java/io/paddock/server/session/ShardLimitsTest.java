package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.SessionPassword;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.flow.Credit;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Outstanding, large and oversized requests, and connect requests (server semantics, section 12). */
class ShardLimitsTest {

    private static final int FRAME_BYTES_MAX = 10_000;

    private final RecordedLimits heard = new RecordedLimits();

    // Outstanding requests

    @Test
    void aboveTheLimitAConnectionWithAnUnansweredRequestIsReadNoFurther() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(3));
        Client busy = server.connected();
        Client quiet = server.connected();
        for (int xid = 1; xid <= 3; xid++) {
            busy.call(xid, create("/n" + xid, 0));
        }
        assertThat(busy.read).isTrue();
        busy.call(4, create("/n4", 0));
        assertThat(busy.read).isFalse();
        assertThat(quiet.read).as("each connection has one request in").isTrue();
        quiet.call(1, create("/q", 0));
        assertThat(quiet.read).isFalse();
        assertThat(quiet.taken()).isEmpty();
        server.syncAndPublish();
        assertThat(quiet.takeXids()).containsExactly(1);
        assertThat(quiet.read).isTrue();
        assertThat(busy.read).isTrue();
    }

    @Test
    void trackedWritesCountAlthoughTheirXidsAreNegative() {
        Client busy =
                ShardBench.delivering(new ShardSettings().outstandingMax(3)).connected();
        for (int i = 0; i < 4; i++) {
            busy.call(TrackedXid.of(i, i), create("/n" + i, 0));
        }
        assertThat(busy.read).isFalse();
    }

    @Test
    void aLongRequestCountsAsSeveral() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(3));
        Client client = server.connected();
        client.call(1, create("/a", 2 * Credit.BYTES_PER_WEIGHT));
        assertThat(client.read).isTrue();
        client.call(2, create("/b", 0));
        assertThat(client.read).isFalse();
        assertThat(server.shard.flow().outstanding()).isEqualTo(2);
        server.syncAndPublish();
        client.call(3, create("/c", 2 * Credit.BYTES_PER_WEIGHT));
        assertThat(client.read).isTrue();
    }

    @Test
    void onlyRequestsWithAPositiveXidCountAgainstTheLimit() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(1));
        Client client = server.connected();
        client.call(1, create("/a", 0));
        for (int i = 0; i < 9; i++) {
            client.call(-2, new Ping());
            client.call(0, create("/zero" + i, 0));
        }
        assertThat(client.read).isTrue();
        assertThat(server.shard.flow().outstanding()).isEqualTo(19);
        client.call(2, create("/b", 0));
        assertThat(client.read).isFalse();
    }

    @Test
    void requestsThatWaitForTheirClientCountAgainstNoOtherUntilItTakesAgain() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(3));
        Client slow = server.connected();
        Client other = server.connected();
        slow.writable = false;
        slow.call(1, new GetData(Path.ROOT, false));
        for (int xid = 2; xid <= 5; xid++) {
            slow.call(xid, create("/slow" + xid, 0));
        }
        other.call(1, create("/a", 0));
        other.call(2, create("/b", 0));
        assertThat(slow.read).isFalse();
        assertThat(other.read).isTrue();

        slow.writable = true;
        server.shard.onWritable(slow.connection);
        other.call(3, create("/c", 0));
        assertThat(other.read).isFalse();

        server.syncAndPublish();
        assertThat(slow.takeXids()).containsExactly(1, 2, 3, 4, 5);
        assertThat(slow.read).isTrue();
        assertThat(other.read).isTrue();
    }

    @Test
    void clientsThatTakeNothingShareOneLimit() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(3));
        Client first = server.connected();
        Client second = server.connected();
        first.writable = false;
        second.writable = false;
        for (int xid = 1; xid <= 2; xid++) {
            first.call(xid, new GetData(Path.ROOT, false));
            second.call(xid, new GetData(Path.ROOT, false));
        }
        assertThat(second.read).isFalse();

        first.disconnect();
        server.shard.endOfBurst();
        assertThat(second.read).isTrue();
    }

    @Test
    void readsWaitForAClientThatDoesNotTakeTheirReplies() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(1000));
        Client slow = server.connected();
        Client other = server.connected();
        slow.writable = false;
        slow.call(1, new GetData(Path.ROOT, false));
        slow.call(2, create("/a", 0));
        other.call(1, new GetData(Path.ROOT, false));
        assertThat(other.takeXids()).containsExactly(1);
        assertThat(slow.taken()).isEmpty();
        assertThat(server.lastZxid)
                .as("the second session: a write behind a read waits with it")
                .isEqualTo(2);
        slow.writable = true;
        server.shard.onWritable(slow.connection);
        server.shard.endOfBurst();
        assertThat(slow.takeXids()).containsExactly(1);
        server.syncAndPublish();
        assertThat(slow.takeXids()).containsExactly(2);
    }

    @Test
    void aMultiReadThatAsksForTooMuchFailsAndItsConnectionStays() {
        ShardBench server = ShardBench.delivering(limits().multiReadBytesMax(1_000));
        Client client = server.connected();
        ClientRequest part = new GetData(Path.ROOT, false);
        client.call(1, new MultiRead(Collections.nCopies(10, part)));
        assertThat(client.takeXids()).containsExactly(1);
        client.send(2, new MultiRead(Collections.nCopies(20, part)));
        client.call(3, part);
        assertThat(client.taken()).containsExactly("2:MARSHALLING_ERROR", "3:OK");
        assertThat(client.closed).isFalse();
    }

    @Test
    void aClientThatLeavesMakesRoomForTheOthers() {
        ShardBench server = ShardBench.delivering(new ShardSettings().outstandingMax(1));
        Client leaver = server.connected();
        Client other = server.connected();
        leaver.call(1, create("/a", 0));
        other.call(1, create("/b", 0));
        assertThat(other.read).isFalse();
        leaver.disconnect();
        server.shard.endOfBurst();
        assertThat(other.read).isTrue();
    }

    // Large requests

    @Test
    void largeRequestsInWorkAreSummedOverConnectionsUntilTheyAreAnswered() {
        ShardBench server = ShardBench.delivering(limits().largeRequests(500, 2_500));
        Client one = server.connected();
        Client two = server.connected();
        Client three = server.connected();
        one.call(1, create("/a", 1_000));
        two.call(1, create("/b", 1_000));
        three.call(1, create("/small", 100));
        assertThat(three.problem).isNull();
        three.call(2, create("/c", 1_000));
        assertThat(three.problem).contains("largeRequestMaxBytes");
        assertThat(heard.count("large request refused")).isEqualTo(1);
        server.syncAndPublish();
        Client four = server.connected();
        four.call(1, create("/d", 1_000));
        four.call(2, create("/e", 1_000));
        assertThat(four.problem).isNull();
    }

    @Test
    void aClientThatLeavesTakesItsLargeRequestsOutOfTheSum() {
        ShardBench server = ShardBench.delivering(limits().largeRequests(500, 1_500));
        Client leaver = server.connected();
        Client other = server.connected();
        leaver.call(1, create("/a", 1_000));
        leaver.disconnect();
        other.call(1, create("/b", 1_000));
        assertThat(other.problem).isNull();
        server.syncAndPublish();
        other.call(2, create("/c", 1_000));
        assertThat(other.problem)
                .as("the answer to the first did not take it out twice")
                .isNull();
        other.call(3, create("/d", 1_000));
        assertThat(other.problem).isNotNull();
    }

    // Frames

    @Test
    void aReplyThatIsLongerThanAFrameMayBeIsSentWholeAndReported() {
        ShardBench server = ShardBench.delivering(limits());
        Client client = server.connected();
        client.call(1, create("/parent", 0));
        for (int i = 0; i < 200; i++) {
            client.call(10 + i, create("/parent/child-with-a-rather-long-name-" + i + "-".repeat(30), 0));
        }
        server.syncAndPublish();
        client.takeReplies();
        client.call(2, new GetChildren(Path.of("/parent"), false));
        WireOutput body = new WireOutput();
        client.next().body().write(body);
        int bytes = ReplyHeader.BYTES + body.size();
        assertThat(bytes).isGreaterThan(FRAME_BYTES_MAX);
        assertThat(heard.events).contains("long reply GET_CHILDREN /parent " + bytes);
    }

    @Test
    void dataThatItsReadersMayBeUnableToReadBackIsReported() {
        ShardBench server = ShardBench.delivering(limits());
        Client client = server.connected();
        int near = FRAME_BYTES_MAX - 128;
        client.call(1, create("/a", near - 1));
        client.call(2, create("/b", near));
        client.call(3, new SetData(Path.of("/a"), new byte[near], -1));
        client.call(4, new Multi(List.of(create("/c", near))));
        client.call(5, new SetData(Path.of("/missing"), new byte[near], -1));
        server.syncAndPublish();
        assertThat(heard.events.stream().filter(event -> event.startsWith("long data")))
                .containsExactly("long data /b " + near, "long data /a " + near, "long data /c " + near);
        client.takeReplies();
        client.call(6, new GetData(Path.of("/a"), false));
        assertThat(heard.events.stream().filter(event -> event.startsWith("long reply")))
                .as("88 bytes more than the data are still in the frame limit of 10000, 128 are kept as reserve")
                .isEmpty();
    }

    // Connect requests

    @Test
    void aConnectRequestThatIsNotAdmittedIsClosedWithoutAReply() {
        Admission onlyResumed = resumes -> resumes ? 7 : Admission.REFUSED;
        ShardBench server = ShardBench.delivering(limits().admission(onlyResumed));
        Client refused = server.client();
        refused.knock(0, 5000, 0, new byte[16]).endBurst();
        assertThat(refused.closed).isTrue();
        assertThat(refused.hasResponse()).isFalse();
        assertThat(server.lastZxid).as("no session was opened").isZero();
        Client resumed = server.client();
        resumed.knock(0, 5000, 0x1234, SessionPassword.of(0x1234)).endBurst();
        server.syncAndPublish();
        assertThat(resumed.hasResponse()).isTrue();
        assertThat(heard.events).containsExactly("connect refused", "connect admitted, deficit 7");
    }

    private ShardSettings limits() {
        return new ShardSettings().frameBytesMax(FRAME_BYTES_MAX).listener(heard);
    }

    private static Create create(String path, int dataBytes) {
        return new Create(OpCode.CREATE, Path.of(path), new byte[dataBytes], Acl.OPEN, 0, 0);
    }
}
