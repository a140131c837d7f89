package io.paddock.server.tree;

import io.paddock.common.wire.WireOutput;
import java.util.function.Consumer;

/**
 * The children of one znode at one moment. Encoding millions of names takes too long for the tree lock, so an event loop does it after it
 * has released the lock. Immutable. The thread that created the capture must close it exactly once.
 */
public final class ChildrenCapture implements AutoCloseable {

    private static final int PIECE_BYTES = 256 << 10;

    private final Runnable release;
    private final Znodes znodes;
    private final int parent;
    private final long length;

    ChildrenCapture(Runnable release, Znodes znodes, int parent, long length) {
        this.release = release;
        this.znodes = znodes;
        this.parent = parent;
        this.length = length;
    }

    /** Returns the bytes of all pieces together. */
    public long length() {
        return length;
    }

    /** Encodes the same bytes as {@link Tree#writeChildren}, in pieces. A piece is valid only during the consumer's call. */
    public void encode(Consumer<Slice> pieces) {
        WireOutput out = new WireOutput(PIECE_BYTES).int32(znodes.childCount(parent));
        for (int child = znodes.firstChild(parent); child != Znodes.NONE; child = znodes.nextSibling(child)) {
            byte[] packed = znodes.packed(child);
            if (out.size() + Integer.BYTES + Znode.nameLength(packed) > PIECE_BYTES) {
                pieces.accept(new Slice(out.array(), 0, out.size()));
                out.clear();
            }
            out.buffer(packed, Znode.nameFrom(packed), Znode.nameLength(packed));
        }
        pieces.accept(new Slice(out.array(), 0, out.size()));
    }

    @Override
    public void close() {
        release.run();
    }
}
