package io.paddock.server.buffers;

import io.netty.buffer.ByteBuf;

/**
 * Grows a buffer in one step for a frame of several megabytes. Netty would grow it by 4 MB at a time, and copy all of
 * it each time.
 */
public final class LongFrames {

    /** Shorter ones have buffers from Netty's pool. */
    private static final int BYTES_MIN = 1 << 20;

    /** Nothing is allocated for a length that is only announced: such a part of the frame has to be here. */
    private static final int PARTS = 8;

    /** The read that brings its end may bring so much more. */
    private static final int BEHIND_BYTES = 256 << 10;

    private LongFrames() {}

    /** Grows the buffer at once for all of the frame that begins at its reader index, if that is worth it. */
    public static void makeRoom(ByteBuf begun, long frameBytes) {
        long end = begun.readerIndex() + frameBytes;
        if (frameBytes > BYTES_MIN
                && begun.readableBytes() >= frameBytes / PARTS
                && begun.capacity() < end
                && end + BEHIND_BYTES <= begun.maxCapacity()
                && begun.refCnt() == 1) {
            begun.capacity((int) (end + BEHIND_BYTES));
        }
    }
}
