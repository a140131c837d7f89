package io.paddock.server.session.pipeline;

import io.paddock.server.replica.stream.Applied;

/** Between {@link #enter} and {@link #leave} the tree stands still. Never held over I/O. */
public interface ReadGate {

    void enter();

    void leave();

    /**
     * Whether what is behind the gate may still be shown: not when this server has ceased to serve. Then
     * nothing is read any more, and the connections end. Asked inside.
     */
    default boolean isOpen() {
        return true;
    }

    /** Whether the link behind this one may be told. Asked once that link has been seen, inside or not. */
    default boolean leadsBeyond(Applied cursor) {
        return isOpen();
    }
}
