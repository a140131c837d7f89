package io.paddock.client.transport;

import io.paddock.common.wire.WireOutput;
import java.net.InetSocketAddress;

/** The byte stream of one connection. It reports I/O events to its {@link FrameChannel}. Owned by the I/O thread. */
interface Pipe {

    /** Starts to connect. */
    void connect(InetSocketAddress address);

    /** Sends the output. Clears it before invoking any callback, so that a callback that sends more does not send these bytes twice. */
    void send(WireOutput output);

    boolean isWritable();

    InetSocketAddress remoteAddress();

    void close();
}
