package io.paddock.client.transport;

import io.paddock.common.wire.WireOutput;
import java.net.InetSocketAddress;

/** The byte stream of one connection. It reports I/O events to its {@link FrameChannel}. Owned by the I/O thread. */
interface Pipe {

    /** Begins to connect. */
    void connect(InetSocketAddress address);

    /** Empties the output before it tells anybody anything: who sends more from within must not send this twice. */
    void send(WireOutput output);

    boolean isWritable();

    InetSocketAddress remoteAddress();

    void close();
}
