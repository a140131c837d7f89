package io.paddock.benchmarks.floor;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.paddock.server.runtime.settings.NettySettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A server that validates nothing. It runs on one event loop of the same Netty version as Paddock. {@code ECHO} only
 * responds. {@code LOGGING} first fsyncs the writes on a separate thread. {@code FORCING} fsyncs on the event loop,
 * which a real server cannot do, because a hung disk would block all connections. {@code STORING} logs, and each server
 * keeps the committed {@link Values}. {@code APPLYING} turns the writes into {@link Transactions}.
 *
 * <p>Arguments: the client port, the kind and a directory. A server in an ensemble of three also takes its ID and the
 * port on which the leader accepts followers.
 */
public final class EchoServer {

    private static final long REDIAL_NANOS = 10_000_000;

    private final boolean epoll = Epoll.isAvailable();
    private final EventLoop loop =
            new MultiThreadIoEventLoopGroup(1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()).next();

    private EchoServer() {}

    public static void main(String[] args) {
        NettySettings.apply();
        EchoServer server = new EchoServer();
        WriteSink keeper = server.keeper(args[1], Path.of(args[2]));
        State values = switch (args[1]) {
            case "STORING" -> new Values(Path.of(args[2]));
            case "APPLYING" -> new Transactions(Path.of(args[2]));
            default -> null;
        };
        if (args.length > 3) {
            keeper = server.replicated(
                    keeper, values, Integer.parseInt(args[3]) == Replication.LEADER, Integer.parseInt(args[4]));
        } else if (values != null) {
            keeper = storing(keeper, values);
        }
        FloorResponder answering = new FloorResponder(keeper);
        server.listen(Integer.parseInt(args[0]), client -> client.pipeline().addLast(answering.newConnection()));
    }

    /** Null for none. */
    private WriteSink keeper(String kind, Path folder) {
        return switch (kind) {
            case "FORCING" -> new GroupCommit(folder, loop, Runnable::run);
            case "LOGGING", "STORING", "APPLYING" -> new GroupCommit(folder, Executors.newSingleThreadExecutor(), loop);
            default -> null;
        };
    }

    private static WriteSink storing(WriteSink log, State values) {
        return (writes, kept) -> {
            byte[] decided = values.decide(writes);
            log.keep(decided, () -> {
                values.store(decided);
                kept.run();
            });
        };
    }

    private WriteSink replicated(WriteSink own, State values, boolean leads, int port) {
        Replication replication =
                new Replication(leads, own == null ? (writes, kept) -> kept.run() : own, values, loop);
        if (leads) {
            listen(port, replication::add);
        } else {
            dial(port, replication::add);
        }
        replication.awaitLinks();
        return replication;
    }

    private void listen(int port, Consumer<Channel> accepted) {
        new ServerBootstrap()
                .group(loop)
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.RECVBUF_ALLOCATOR, acceptsOfATurn())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(initializer(accepted))
                .bind(InetAddress.getLoopbackAddress(), port)
                .syncUninterruptibly();
    }

    /** As on Paddock's client port. */
    private static RecvByteBufAllocator acceptsOfATurn() {
        return new ServerChannelRecvByteBufAllocator()
                .respectMaybeMoreData(false)
                .maxMessagesPerRead(1024);
    }

    private void dial(int port, Consumer<Channel> dialled) {
        Bootstrap dialler = new Bootstrap()
                .group(loop)
                .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(initializer(dialled));
        while (!dialler.connect(InetAddress.getLoopbackAddress(), port)
                .awaitUninterruptibly()
                .isSuccess()) {
            LockSupport.parkNanos(REDIAL_NANOS);
        }
    }

    private static ChannelInitializer<Channel> initializer(Consumer<Channel> told) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                told.accept(channel);
            }
        };
    }
}
