package io.paddock.server.buffers;

import io.netty.buffer.ByteBuf;

/**
 * Grows a buffer in one step for a frame of several megabytes. Netty would grow it by 4 MB at a time, and copy all of
 * it each time.
 */
public final class LongFrames {

    /** Shorter frames use buffers from Netty's pool. */
    private static final int BYTES_MIN = 1 << 20;

    /**
     * The buffer grows only after 1/PARTS of the frame has arrived, so that a sender cannot cause an allocation merely by announcing a
     * large length.
     */
    private static final int PARTS = 8;

    /** Spare capacity, because the read that completes the frame may also deliver this many bytes of the following frames. */
    private static final int SPARE_BYTES = 256 << 10;

    private LongFrames() {}

    /** Grows the buffer in one step to fit the frame that starts at its reader index, if the frame is long enough to benefit. */
    public static void makeRoom(ByteBuf partial, long frameBytes) {
        long end = partial.readerIndex() + frameBytes;
        if (frameBytes > BYTES_MIN
                && partial.readableBytes() >= frameBytes / PARTS
                && partial.capacity() < end
                && end + SPARE_BYTES <= partial.maxCapacity()
                && partial.refCnt() == 1) {
            partial.capacity((int) (end + SPARE_BYTES));
        }
    }
}
