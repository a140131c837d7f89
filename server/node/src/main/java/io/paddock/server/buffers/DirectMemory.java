package io.paddock.server.buffers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Keeps incomplete frames out of direct memory when the JVM has little of it. */
public final class DirectMemory {

    private static final boolean IS_SCARCE = JvmMemory.budget(1).keepsInputInHeap();

    private DirectMemory() {}

    /** Moves input that has to wait, such as a partial frame, to the heap if direct memory is scarce. Takes ownership of the buffer. */
    public static ByteBuf toWait(ByteBuf partial) {
        if (!IS_SCARCE || !partial.isDirect()) {
            return partial;
        }
        ByteBuf inHeap = Unpooled.buffer(partial.readableBytes()).writeBytes(partial);
        partial.release();
        return inHeap;
    }
}
