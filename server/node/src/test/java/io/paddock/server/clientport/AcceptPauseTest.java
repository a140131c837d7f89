package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptPauseTest {

    @Test
    void aSocketThatCannotAcceptTriesAgainAfterAMoment() {
        EmbeddedChannel socket = new EmbeddedChannel(new AcceptPause());
        socket.freezeTime();

        socket.pipeline().fireExceptionCaught(new IOException("Too many open files"));

        socket.checkException(); // Netty's acceptor, which stands behind, has not heard of it.
        assertThat(socket.config().isAutoRead()).isFalse();
        socket.advanceTimeBy(AcceptPause.PAUSE_MS, TimeUnit.MILLISECONDS);
        socket.runPendingTasks();
        assertThat(socket.config().isAutoRead()).isTrue();
    }
}
