package io.paddock.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.paddock.common.wire.WireOutput;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/**
 * The byte stream of one connection, implemented with a Netty channel. This object is the last handler in the channel's pipeline. Owned by
 * the I/O thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures are reported through the pipeline.
final class NettyPipe extends ChannelInboundHandlerAdapter implements Pipe {

    /** The prefix that Netty adds to the error message of a native call. */
    private static final Pattern NATIVE_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ");

    private static final WriteBufferWaterMark WRITE_MARKS =
            new WriteBufferWaterMark(FrameChannel.UNSENT_BYTES_LOW, FrameChannel.UNSENT_BYTES_HIGH);

    private final NettyThread thread;
    private final FrameChannel frames;
    private final String host;
    private final ChannelSetup setup;
    private Channel channel;

    NettyPipe(NettyThread thread, FrameChannel frames, String host, ChannelSetup setup) {
        this.thread = thread;
        this.frames = frames;
        this.host = host;
        this.setup = setup;
    }

    @Override
    public void connect(InetSocketAddress address) {
        var connecting = thread.bootstrap()
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_MARKS)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0) // The session enforces its own timeout.
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel newChannel) {
                        try {
                            setup.install(newChannel.pipeline(), host, address.getPort());
                        } catch (LinkageError e) {
                            channel = newChannel;
                            fail(e);
                            return;
                        }
                        newChannel.pipeline().addLast(NettyPipe.this);
                    }
                })
                .connect(address);
        channel = connecting.channel();
        connecting.addListener((ChannelFutureListener) done -> {
            if (!done.isSuccess()) {
                fail(done.cause());
            }
        });
    }

    @Override
    public void send(WireOutput output) {
        ByteBuf buffer = channel.alloc().buffer(output.size());
        buffer.writeBytes(output.array(), 0, output.size());
        output.clear();
        channel.writeAndFlush(buffer, channel.voidPromise());
    }

    @Override
    public boolean isWritable() {
        return channel.isWritable();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return (InetSocketAddress) channel.remoteAddress();
    }

    @Override
    public void close() {
        channel.close();
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        frames.onActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf arrived = (ByteBuf) message;
        try {
            frames.onBytes(arrived.nioBuffer());
        } finally {
            arrived.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        frames.onBurstEnd();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            frames.onWritable();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        frames.onEnd();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }

    /** Closes the connection with the operating system's error message, without Netty's prefix that names the failed call. */
    private void fail(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof LinkageError error) {
                frames.close(ClientLoop.explain(error));
                return;
            }
        }
        String message = cause.getMessage();
        frames.close(
                message == null
                        ? cause.toString()
                        : NATIVE_CALL.matcher(message).replaceFirst(""));
    }
}
