package io.paddock.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {

    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final HandshakeQueue queue = new HandshakeQueue(thread::add, 1);
    private final List<String> done = new ArrayList<>();

    private void work() {
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
    }

    @Test
    void startedHandshakesFinishFirstAndThenTheOldestAndTheNewestAlternate() {
        for (String client : List.of("a", "b", "c", "d")) {
            queue.add(
                    () -> {
                        done.add(client + 1);
                        queue.add(() -> done.add(client + 2), true);
                    },
                    false);
        }
        work();
        assertThat(done).containsExactly("a1", "a2", "d1", "d2", "b1", "b2", "c1", "c2");
        queue.add(() -> done.add("late"), false);
        work();
        assertThat(done).endsWith("late");
    }

    @Test
    void aQueuedHandshakeIsDroppedAtOnceWhenItsConnectionCloses() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        SSLEngine server = SSLContext.getDefault().createSSLEngine();
        server.setUseClientMode(false);
        AcceptingHandler handler = new AcceptingHandler(server, queue, false);
        EmbeddedChannel channel = new EmbeddedChannel(handler);
        assertThat(handler.isAwaited(Long.MAX_VALUE)).isFalse();
        channel.writeInbound(Unpooled.wrappedBuffer(hello.flip()));
        assertThat(handler.isAwaited(0)).isTrue();

        assertThat(channel.pipeline().close().isSuccess()).isTrue();
        channel.runPendingTasks();
        queue.add(() -> done.add("next"), false);
        thread.remove().run();
        assertThat(done).containsExactly("next");
    }
}
