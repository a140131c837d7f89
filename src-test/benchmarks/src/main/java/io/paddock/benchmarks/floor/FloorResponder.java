package io.paddock.benchmarks.floor;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.paddock.common.OpCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Responds to every frame with success. The writes of one event-loop iteration first go to the {@link WriteSink} as a
 * batch. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The load generator notices what does not arrive.
final class FloorResponder {

    /** A header and a stat. */
    private static final int REPLY_BYTES = 16 + 68;

    /** So much goes on without the rest of its turn. */
    private static final int BATCH_BYTES = 128 << 10;

    /** Null if nothing is kept. */
    private final WriteSink keeper;

    private final ByteBuf writes = Unpooled.directBuffer();

    /** Send the replies to those writes. Emptied when they have run. */
    private List<Runnable> replies = new ArrayList<>();

    FloorResponder(WriteSink keeper) {
        this.keeper = keeper;
    }

    ChannelHandler newConnection() {
        return new Connection();
    }

    private void endBatch() {
        List<Runnable> batch = replies;
        if (!batch.isEmpty()) {
            replies = new ArrayList<>();
            keeper.keep(ByteBufUtil.getBytes(writes), () -> {
                batch.forEach(Runnable::run);
                batch.clear();
            });
            writes.clear();
        }
    }

    private final class Connection extends ByteToMessageDecoder {
        private boolean connected;
        private boolean closing;

        /** The batch of its last write, which later reads wait for. */
        private List<Runnable> awaited = List.of();

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
            ByteBuf out = context.alloc().directBuffer();
            int before = writes.writerIndex();
            while (in.readableBytes() >= Integer.BYTES
                    && in.readableBytes() >= Integer.BYTES + in.getInt(in.readerIndex())) {
                answer(in.readSlice(in.readInt()), out);
            }
            boolean last = closing;
            if (writes.writerIndex() > before) {
                awaited = replies;
                if (before == 0) {
                    context.executor().execute(FloorResponder.this::endBatch);
                }
            } else if (awaited.isEmpty()) {
                send(context, out, last);
                return;
            }
            awaited.add(() -> send(context, out, last));
            if (writes.writerIndex() >= BATCH_BYTES) {
                endBatch();
            }
        }

        private static void send(ChannelHandlerContext context, ByteBuf out, boolean last) {
            if (last) {
                context.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
            } else {
                context.writeAndFlush(out, context.voidPromise());
            }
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
            if (keeper != null && (!connected || type.kind() == OpCode.Kind.WRITE)) {
                writes.writeInt(frame.readableBytes()).writeBytes(frame);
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
