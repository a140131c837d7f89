package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Four-letter words where a connect request could be: client protocol, section 2.2. */
class WordsOnTheClientPortTest {

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench();

    @Test
    void aWordIsAnsweredAsPlainTextAndTheConnectionEnds() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("ruok"));
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEqualTo("imok");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aWordMayComeInPiecesAndWithSomethingBehindIt() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("ru"));
        assertThat(channel.isOpen()).isTrue();
        channel.writeInbound(ClientPortBench.ascii("ok\r\n"));
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEqualTo("imok");
    }

    @Test
    void aWordWithAnArgumentWaitsForIt() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(Unpooled.wrappedBuffer(
                ClientPortBench.ascii("stmk"), Unpooled.buffer().writeInt(0)));
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEmpty();
        assertThat(channel.isOpen()).isTrue();
        channel.writeInbound(Unpooled.buffer().writeInt(77));
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEqualTo("77");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void anAnswerThatTakesItsTimeIsWaitedFor() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("srvr"));
        channel.advanceTimeBy(ClientPortBench.SESSIONLESS_MS + 1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isTrue();
        port.words.later.complete(List.of("the answer").iterator());
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEqualTo("the answer");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aClientThatDoesNotTakeTheAnswerToItsWordIsClosedInTheEnd() {
        ClientPortBench.ClientChannel channel = port.channel();
        channel.room = 0;
        channel.writeInbound(ClientPortBench.ascii("ruok"));
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isTrue();
        channel.advanceTimeBy(5_001, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(port.limits.total()).isZero();
    }

    @Test
    void onceThereIsASessionAWordIsALengthThatIsTooGreat() {
        EmbeddedChannel channel = port.connected();
        channel.writeInbound(ClientPortBench.ascii("ruok"));
        channel.runPendingTasks();
        assertThat(ClientPortBench.text(channel)).isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aWordThatIsNoneEndsTheConnection() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("GET / HTTP/1.1"));
        assertThat(channel.isOpen()).isFalse();
        assertThat(ClientPortBench.text(channel)).isEmpty();
    }

    @Test
    void aLongAnswerIsMadeAsItIsTakenAndMayTakeAsLongAsItGetsOn() {
        Iterator<String> pieces = List.of("one", "two", "six", "ten").iterator();
        ClientPortBench.ClientChannel channel = askedWithoutRoom(pieces);

        for (int taken = 0; taken < 3; taken++) {
            assertThat(pieces.hasNext()).isTrue();
            pass(channel, 4_000);
            channel.take(3);
            pass(channel, 1);
        }

        assertThat(pieces.hasNext()).isFalse();
        assertThat(channel.isOpen()).isTrue();
        channel.take(Long.MAX_VALUE);
        assertThat(ClientPortBench.text(channel)).isEqualTo("ten");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void whoTakesNoMoreOfALongAnswerIsClosedAndTheRestIsNotMade() {
        Iterator<String> pieces = List.of("one", "two").iterator();
        ClientPortBench.ClientChannel channel = askedWithoutRoom(pieces);

        pass(channel, 5_001);

        assertThat(channel.isOpen()).isFalse();
        assertThat(pieces.hasNext()).isTrue();
    }

    @Test
    void aLongAnswerGoesOnWhenTheServerEndsItsConnections() {
        ClientPortBench.ClientChannel channel =
                askedWithoutRoom(List.of("one", "two").iterator());

        port.shard.closeAll();
        channel.take(Long.MAX_VALUE);
        pass(channel, 1);

        assertThat(ClientPortBench.text(channel)).isEqualTo("onetwo");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aCommandThatWaitsForItsResponseSurvivesARoleChange() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("srvr"));

        port.shard.closeAll();
        port.words.later.complete(List.of("the response").iterator());
        channel.runPendingTasks();

        assertThat(ClientPortBench.text(channel)).isEqualTo("the response");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aCommandThatFailsClosesItsConnection() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.ascii("srvr"));

        port.words.later.completeExceptionally(new IllegalStateException("busy"));
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(port.limits.total()).isZero();
    }

    private ClientPortBench.ClientChannel askedWithoutRoom(Iterator<String> pieces) {
        ClientPortBench.ClientChannel channel = port.channel();
        channel.freezeTime();
        channel.room = 0;
        port.words.later.complete(pieces);
        channel.writeInbound(ClientPortBench.ascii("srvr"));
        channel.runPendingTasks();
        return channel;
    }

    private static void pass(EmbeddedChannel channel, long ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }
}
