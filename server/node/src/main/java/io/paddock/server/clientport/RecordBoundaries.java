package io.paddock.server.clientport;

import io.netty.channel.ChannelHandlerContext;
import io.paddock.server.tls.AcceptingHandler;
import java.nio.ByteBuffer;

/**
 * Starts a new TLS record for each frame, as ZooKeeper does. kazoo polls its socket after each frame, so it would see a second frame in the same record
 * only after its next ping. Owned by the event loop.
 */
final class RecordBoundaries {

    private final ChannelHandlerContext context;
    private final SocketWrites socket;
    private final AcceptingHandler tls;
    private int restOfFrame;
    private boolean hasUnflushedFrame;

    RecordBoundaries(ChannelHandlerContext context) {
        this.context = context;
        this.socket = context.pipeline().get(SocketWrites.class);
        this.tls = context.pipeline().get(AcceptingHandler.class);
    }

    boolean prefersArray(int bytes) {
        return tls.prefersArray(bytes);
    }

    /** Returns how many of these bytes the caller must write next. The given bytes must not end within the length field of a frame. */
    int nextChunkBytes(byte[] bytes, int from, int length) {
        if (restOfFrame == 0) {
            if (hasUnflushedFrame) {
                socket.beginMerging();
                context.flush(); // Netty ends the record here.
            }
            hasUnflushedFrame = true;
            restOfFrame = Integer.BYTES + ByteBuffer.wrap(bytes).getInt(from);
        }
        int chunkBytes = Math.min(length, restOfFrame);
        restOfFrame -= chunkBytes;
        return chunkBytes;
    }

    void onFlushed() {
        hasUnflushedFrame = false;
        socket.endMerging();
    }
}
