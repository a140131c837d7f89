package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Caps the read sizes that Netty chooses for one connection. The cap may change with each read.
 *
 * <p>Owned by the event loop of that connection.
 */
final class BoundedReads extends RecvByteBufAllocator.DelegatingHandle implements RecvByteBufAllocator.ExtendedHandle {

    private final IntSupplier bytesMax;

    private BoundedReads(RecvByteBufAllocator usual, IntSupplier bytesMax) {
        super(usual.newHandle());
        this.bytesMax = bytesMax;
    }

    /** To be given to a channel before its first read. */
    static RecvByteBufAllocator of(RecvByteBufAllocator usual, IntSupplier bytesMax) {
        return () -> new BoundedReads(usual, bytesMax);
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
        return allocator.ioBuffer(Math.min(guess(), bytesMax.getAsInt()));
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
        return ((RecvByteBufAllocator.ExtendedHandle) delegate()).continueReading(maybeMore);
    }
}
