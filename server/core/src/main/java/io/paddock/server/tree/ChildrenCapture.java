package io.paddock.server.tree;

import io.paddock.common.wire.WireOutput;
import java.util.function.Consumer;

/**
 * A frozen view of the children of one znode. Encoding millions of names would hold the tree lock for too long, so an event loop does it
 * after it has released the lock. Immutable. The thread that created the capture must close it exactly once.
 */
public final class ChildrenCapture implements AutoCloseable {

    private static final int CHUNK_BYTES = 256 << 10;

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

    /** Returns the total length of the encoded list in bytes. */
    public long length() {
        return length;
    }

    /** Encodes the same bytes as {@link Tree#writeChildren}, in chunks. Each chunk is valid only during the consumer's call. */
    public void encode(Consumer<Slice> consumer) {
        WireOutput out = new WireOutput(CHUNK_BYTES).int32(znodes.childCount(parent));
        for (int child = znodes.firstChild(parent); child != Znodes.NONE; child = znodes.nextSibling(child)) {
            byte[] packed = znodes.packed(child);
            if (out.size() + Integer.BYTES + Znode.nameLength(packed) > CHUNK_BYTES) {
                consumer.accept(new Slice(out.array(), 0, out.size()));
                out.clear();
            }
            out.buffer(packed, Znode.nameFrom(packed), Znode.nameLength(packed));
        }
        consumer.accept(new Slice(out.array(), 0, out.size()));
    }

    @Override
    public void close() {
        release.run();
    }
}
