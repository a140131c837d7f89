package io.paddock.benchmarks;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.paddock.common.OpCode;
import io.paddock.server.runtime.settings.NettySettings;
import io.paddock.server.storage.TxnLog;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The floor: a server on one loop of the same Netty that looks at nothing and answers every frame with success. Given a folder, its loop
 * itself appends the writes of a turn to a log and forces it before it answers, so no work passes between threads. A real server cannot do
 * that: nobody would be heard while its disk hangs.
 *
 * <p>Arguments: the port, and perhaps the folder. Owned by its loop.
 */
public final class EchoServer {
    /** A header and a stat. */
    private static final int REPLY_BYTES = 16 + 68;

    /** Null if nothing is kept. */
    private final TxnLog log;

    private final List<ChannelHandlerContext> waiting = new ArrayList<>();

    private EchoServer(TxnLog log) {
        this.log = log;
    }

    public static void main(String[] args) {
        NettySettings.apply();
        new EchoServer(args.length > 1 ? Floors.log(Path.of(args[1])) : null).listen(Integer.parseInt(args[0]));
    }

    private void listen(int port) {
        boolean epoll = Epoll.isAvailable();
        new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(
                        1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()))
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new Answering());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), port)
                .syncUninterruptibly();
    }

    private void forceAndAnswer() {
        log.force();
        waiting.forEach(ChannelHandlerContext::flush);
        waiting.clear();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The load generator notices what does not arrive.
    private final class Answering extends ByteToMessageDecoder {
        private boolean connected;
        private boolean closing;
        private boolean unforced;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
            ByteBuf out = context.alloc().directBuffer();
            while (in.readableBytes() >= Integer.BYTES
                    && in.readableBytes() >= Integer.BYTES + in.getInt(in.readerIndex())) {
                answer(in.readSlice(in.readInt()), out);
            }
            if (closing) {
                context.write(out).addListener(ChannelFutureListener.CLOSE);
            } else {
                context.write(out, context.voidPromise());
            }
            if (!unforced) {
                context.flush();
                return;
            }
            unforced = false;
            if (waiting.isEmpty()) {
                context.executor().execute(EchoServer.this::forceAndAnswer);
            }
            waiting.add(context);
        }

        private void answer(ByteBuf frame, ByteBuf out) {
            OpCode type = connected ? OpCode.of(frame.getInt(Integer.BYTES)) : OpCode.CREATE_SESSION;
            out.writeInt(REPLY_BYTES);
            if (connected) {
                out.writeInt(frame.getInt(0)).writeZero(REPLY_BYTES - Integer.BYTES);
            } else {
                out.writeInt(0)
                        .writeInt(Integer.MAX_VALUE)
                        .writeLong(1)
                        .writeZero(REPLY_BYTES - 16); // Version, timeout, session.
            }
            if (log != null && (!connected || type.kind() == OpCode.Kind.WRITE)) {
                byte[] record = new byte[frame.readableBytes()];
                frame.readBytes(record);
                log.append(log.lastZxid() + 1, record);
                unforced = true;
            }
            connected = true;
            closing = type == OpCode.CLOSE_SESSION;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
