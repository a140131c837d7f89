package io.paddock.server.session.connection;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The bytes that the next flush sends to one client. Large data is included by reference, because megabytes would need a new buffer per flush. */
public final class Output implements Consumer<Slice> {

    /** These bytes are sent before the buffer's bytes from that offset on. */
    private record Reference(int offset, Slice bytes) {}

    /** Null between two flushes if the {@link Outbox} has taken a large buffer back. */
    WireOutput buffer;

    /** The connection is on the outbox's list for the next flush. */
    boolean listed;
    /** The bytes wait for the connection's lease. */
    boolean muted;

    private List<Reference> references;
    private long referencedBytes;

    public WireOutput buffer() {
        return buffer;
    }

    /** Appends bytes without copying them. They must not change. */
    @Override
    public void accept(Slice bytes) {
        if (references == null) {
            references = new ArrayList<>();
        }
        references.add(new Reference(buffer.size(), bytes));
        referencedBytes += bytes.length();
    }

    /** Drops the references that were appended after the buffer had this size. */
    public void dropReferencesAfter(int offset) {
        while (references != null && !references.isEmpty() && references.get(references.size() - 1).offset > offset) {
            referencedBytes -= references.remove(references.size() - 1).bytes.length();
        }
    }

    public long length() {
        return buffer.size() + referencedBytes;
    }

    void moveTo(ClientLink link) {
        int sent = 0;
        if (references != null) {
            for (Reference reference : references) {
                link.send(buffer.array(), sent, reference.offset - sent);
                link.send(reference.bytes.in(), reference.bytes.from(), reference.bytes.length());
                sent = reference.offset;
            }
            references = null;
            referencedBytes = 0;
        }
        link.send(buffer.array(), sent, buffer.size() - sent);
        buffer.clear();
    }
}
