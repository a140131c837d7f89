package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Passes TLS records to the socket and counts these writes, whose number differs from the number of the shard's writes. It can merge
 * small records to save buffers and system calls. Owned by the event loop of its connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Errors reach the pipeline or the caller's promise.
final class SocketWrites extends ChannelOutboundHandlerAdapter {

    private static final int JOINED_BYTES_MAX = 16 << 10;

    private ChannelHandlerContext context;
    private long count;
    private boolean joining;

    /** Null unless records are waiting for {@link #endJoining}. */
    private ByteBuf joined;

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    long count() {
        return count;
    }

    /** Call {@link #endJoining} before the loop's task ends. Until then, a write's promise may complete early. */
    void beginJoining() {
        joining = true;
    }

    void endJoining() {
        if (joining) {
            joining = false;
            writeJoined();
            context.flush();
        }
    }

    @Override
    public void write(ChannelHandlerContext unused, Object message, ChannelPromise promise) {
        if (joining && message instanceof ByteBuf record && record.readableBytes() < JOINED_BYTES_MAX) {
            if (joined != null && joined.readableBytes() + record.readableBytes() > JOINED_BYTES_MAX) {
                writeJoined();
            }
            joined = (joined == null ? context.alloc().directBuffer() : joined).writeBytes(record);
            record.release();
            promise.trySuccess();
        } else {
            writeJoined();
            count++;
            context.write(message, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext unused) {
        if (!joining) {
            context.flush();
        }
    }

    private void writeJoined() {
        if (joined != null) {
            ByteBuf records = joined;
            joined = null;
            count++;
            context.write(records, context.voidPromise());
        }
    }
}
