package io.paddock.server.session.connection;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.read.ResponseReferences;

/**
 * The bytes that the next flush sends to one client. Large data is included by reference, because copying megabytes would need a new buffer
 * for each flush.
 */
public final class Output {

    /** Null between two flushes if the {@link Outbox} has returned a large buffer to its pool. */
    WireOutput buffer;

    /** True if the connection is on the outbox's list for the next flush. */
    boolean listed;
    /** True while the output is withheld until a leader confirms the session again; see {@link Connection#isMuted}. */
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

    void moveTo(ClientLink transport) {
        if (references.isEmpty()) {
            transport.send(buffer.array(), 0, buffer.size());
        } else {
            references.drain(buffer, chunk -> transport.send(chunk.in(), chunk.from(), chunk.length()));
        }
        buffer.clear();
    }
}
