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

    private BoundedReads(RecvByteBufAllocator delegate, IntSupplier bytesMax) {
        super(delegate.newHandle());
        this.bytesMax = bytesMax;
    }

    /** Returns an allocator that applies the cap. Set it on the channel before the first read. */
    static RecvByteBufAllocator of(RecvByteBufAllocator delegate, IntSupplier bytesMax) {
        return () -> new BoundedReads(delegate, bytesMax);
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
