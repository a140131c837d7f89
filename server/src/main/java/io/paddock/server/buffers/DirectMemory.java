package io.paddock.server.buffers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.internal.PlatformDependent;

/**
 * The memory outside of the heap, where Netty has its buffers. Java allows as much as the heap may have, unless {@code -XX:MaxDirectMemorySize} says
 * less, as flags may do that were made for Apache's server, which needs next to none.
 */
public final class DirectMemory {

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final long BYTES_MAX = Math.min(HEAP_BYTES, PlatformDependent.maxDirectMemory());

    private DirectMemory() {}

    /** What it may grow to, and no more than the heap. */
    public static long bytesMax() {
        return BYTES_MAX;
    }

    /** For bytes that have to wait for more: where that memory is short, they do so in the heap. Takes ownership of the buffer. */
    public static ByteBuf toWait(ByteBuf begun) {
        if (BYTES_MAX > HEAP_BYTES / 2 || !begun.isDirect()) {
            return begun;
        }
        ByteBuf inHeap = Unpooled.buffer(begun.readableBytes()).writeBytes(begun);
        begun.release();
        return inHeap;
    }
}
