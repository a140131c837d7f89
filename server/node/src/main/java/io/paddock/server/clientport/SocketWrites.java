package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Passes encrypted TLS records to the socket, and counts these writes. The TLS handler merges and splits data, so the count differs from
 * the number of plaintext writes. This handler can also merge small records to save buffers and system calls. Owned by the event loop of
 * its connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Errors reach the pipeline or the caller's promise.
final class SocketWrites extends ChannelOutboundHandlerAdapter {

    private static final int MERGED_BYTES_MAX = 16 << 10;

    private ChannelHandlerContext context;
    private long count;
    private boolean merging;

    /** Null unless records are waiting for {@link #endMerging}. */
    private ByteBuf merged;

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    long count() {
        return count;
    }

    /**
     * Starts merging small records. The caller must call {@link #endMerging} within the same event-loop task. Until then, the promise of a
     * write may complete before its bytes are sent.
     */
    void beginMerging() {
        merging = true;
    }

    void endMerging() {
        if (merging) {
            merging = false;
            writeMerged();
            context.flush();
        }
    }

    @Override
    public void write(ChannelHandlerContext unused, Object message, ChannelPromise promise) {
        if (merging && message instanceof ByteBuf record && record.readableBytes() < MERGED_BYTES_MAX) {
            if (merged != null && merged.readableBytes() + record.readableBytes() > MERGED_BYTES_MAX) {
                writeMerged();
            }
            merged = (merged == null ? context.alloc().directBuffer() : merged).writeBytes(record);
            record.release();
            promise.trySuccess();
        } else {
            writeMerged();
            count++;
            context.write(message, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext unused) {
        if (!merging) {
            context.flush();
        }
    }

    private void writeMerged() {
        if (merged != null) {
            ByteBuf records = merged;
            merged = null;
            count++;
            context.write(records, context.voidPromise());
        }
    }
}
