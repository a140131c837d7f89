package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Unfreezes a connection, on an event loop whose tasks the test runs explicitly. */
class WireTest {

    private final Journal journal = new Journal();
    private final Wires wires = new Wires(journal);

    @Test
    void bytesReadBeforeHeldBytesAreReleasedAreDeliveredAfterThem() {
        EmbeddedChannel channel = new EmbeddedChannel(new Wire(wires, journal, "client"));
        wires.silence();
        channel.writeInbound(bytes("ru"));
        wires.speak();
        channel.writeInbound(bytes("ok"));
        channel.runPendingTasks();

        ByteBuf passed = channel.readInbound();
        assertThat(ByteBufUtil.getBytes(passed)).asString().isEqualTo("ruok");
        passed.release();
        channel.finishAndReleaseAll();
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }
}
