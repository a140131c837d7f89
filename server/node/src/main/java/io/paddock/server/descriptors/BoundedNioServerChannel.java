package io.paddock.server.descriptors;

import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.paddock.server.descriptors.DescriptorBudget.Use;
import java.util.List;

/**
 * A listening socket that accepts fewer connections per batch as file descriptors run out. Unlike the epoll transport, Netty's NIO
 * transport accepts a whole batch before the {@link DescriptorGuard} sees the first connection. Owned by its event loop.
 */
public final class BoundedNioServerChannel extends NioServerSocketChannel {

    /** Several sockets may accept at the same time, so each uses only a fraction of the free descriptors. */
    private static final int BATCH_DIVISOR = 8;

    @Override
    protected int doReadMessages(List<Object> batch) throws Exception {
        boolean fits = batch.isEmpty() || batch.size() < DescriptorBudget.PROCESS.room(Use.SESSION) / BATCH_DIVISOR;
        return fits ? super.doReadMessages(batch) : 0;
    }
}
