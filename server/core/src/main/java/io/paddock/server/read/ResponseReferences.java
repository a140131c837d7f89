package io.paddock.server.read;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.ChildrenCapture;
import io.paddock.server.tree.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The parts of a connection's responses that are too large to copy under the tree lock. Each part is inserted at an offset of the
 * connection's output buffer when the output is sent. A part is either a reference to existing bytes, or a frozen list of children
 * ({@link ChildrenCapture}) that is encoded later.
 *
 * <p>Owned by the event loop.
 */
public final class ResponseReferences {

    /** Either {@code bytes} or {@code children} is null. */
    private record Reference(int offset, Slice bytes, ChildrenCapture children) {

        long length() {
            return bytes != null ? bytes.length() : children.length();
        }

        /** Passes the bytes to the consumer, and closes the capture if there is one. */
        void drainTo(Consumer<Slice> consumer) {
            if (bytes != null) {
                consumer.accept(bytes);
            } else {
                try (children) {
                    children.encode(consumer);
                }
            }
        }
    }

    /** Null until a part is added, because most connections never have one. */
    private List<Reference> references;

    private long length;

    /** Adds bytes without copying them. They must not change. */
    public void add(int offset, Slice bytes) {
        add(new Reference(offset, bytes, null));
    }

    /** Adds a list of children, and takes ownership of the capture. */
    public void add(int offset, ChildrenCapture children) {
        add(new Reference(offset, null, children));
    }

    private void add(Reference reference) {
        if (references == null) {
            references = new ArrayList<>();
        }
        references.add(reference);
        length += reference.length();
    }

    public boolean isEmpty() {
        return references == null || references.isEmpty();
    }

    /** Returns the bytes of all parts together. */
    public long length() {
        return length;
    }

    /** Drops the parts that belong after this offset. */
    public void dropAfter(int offset) {
        while (!isEmpty() && references.get(references.size() - 1).offset > offset) {
            Reference dropped = references.remove(references.size() - 1);
            length -= dropped.length();
            if (dropped.children != null) {
                dropped.children.close();
            }
        }
    }

    /**
     * Replaces captured lists with their encoded bytes. Delayed output may never be sent, and an open capture would keep old znode versions
     * in the heap.
     */
    public void encodeCaptures() {
        if (isEmpty()) {
            return;
        }
        List<Reference> encoded = new ArrayList<>();
        for (Reference reference : references) {
            if (reference.children == null) {
                encoded.add(reference);
            } else {
                reference.drainTo(chunk -> {
                    byte[] copy = Arrays.copyOfRange(chunk.in(), chunk.from(), chunk.from() + chunk.length());
                    encoded.add(new Reference(reference.offset, Slice.of(copy), null));
                });
            }
        }
        references = encoded;
    }

    /**
     * Passes the buffer's bytes to the consumer with each part inserted at its offset, and removes the parts. Requires at least one part.
     * Each slice is valid only during the consumer's call.
     */
    public void drain(WireOutput buffer, Consumer<Slice> consumer) {
        int position = 0;
        for (Reference reference : references) {
            consumer.accept(new Slice(buffer.array(), position, reference.offset - position));
            reference.drainTo(consumer);
            position = reference.offset;
        }
        consumer.accept(new Slice(buffer.array(), position, buffer.size() - position));
        references = null;
        length = 0;
    }
}
