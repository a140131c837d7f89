package io.paddock.server.session.connection;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.read.ResponseReferences;

/** The bytes that the next flush sends to one client. Large data is included by reference, because megabytes would need a new buffer per flush. */
public final class Output {

    /** Null between two flushes if the {@link Outbox} has taken a large buffer back. */
    WireOutput buffer;

    /** True if the connection is on the outbox's list for the next flush. */
    boolean listed;
    /** True while the output waits for the connection's lease to be extended. */
    boolean muted;

    private final ResponseReferences references = new ResponseReferences();

    public WireOutput buffer() {
        return buffer;
    }

    public ResponseReferences references() {
        return references;
    }

    public long length() {
        return buffer.size() + references.length();
    }

    void moveTo(ClientLink link) {
        if (references.isEmpty()) {
            link.send(buffer.array(), 0, buffer.size());
        } else {
            references.drain(buffer, piece -> link.send(piece.in(), piece.from(), piece.length()));
        }
        buffer.clear();
    }
}
