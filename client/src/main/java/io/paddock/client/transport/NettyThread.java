package io.paddock.client.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/** A Netty event loop: one thread for any number of connections, with or without TLS. Thread-safe. */
final class NettyThread implements IoThread {

    private final MultiThreadIoEventLoopGroup group;
    private final Class<? extends Channel> channelType;

    NettyThread() {
        boolean epoll = Epoll.isAvailable();
        IoHandlerFactory factory = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(NAME, true), factory);
        channelType = epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    Bootstrap bootstrap() {
        return new Bootstrap().group(executor()).channel(channelType);
    }

    @Override
    public EventLoop executor() {
        return group.next();
    }

    @Override
    public boolean isCurrent() {
        return executor().inEventLoop();
    }

    @Override
    public boolean isEnding() {
        return executor().isShuttingDown();
    }

    @Override
    public Pipe pipe(FrameChannel frames, String host, ChannelSetup setup) {
        return new NettyPipe(this, frames, host, setup);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for the end.
    public void end() {
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    }
}
