package io.paddock.server.peerport.quorum;

import java.io.IOException;
import java.io.OutputStream;

/** A tree to be sent to a learner. */
public interface SnapshotSource {

    /**
     * Writes packets that take the place of SNAP and its tree, or nothing: then it answers false. Called first, as {@link #writeTo} is,
     * though perhaps by another helper.
     */
    default boolean tryWriteInstead(OutputStream out) throws IOException {
        return false;
    }

    /**
     * Writes all that follows a SNAP packet, the signature at its end included, as {@link
     * io.paddock.server.storage.snapshot.SnapshotWriter#streamToLearner} does; nothing is added to it. Called once at most, on a
     * helper thread, with a stream that waits while the learner does not take more.
     *
     * @throws IOException also if the link has ended; any exception ends the link
     */
    void writeTo(OutputStream out) throws IOException;

    /** Called now and then by its helper, while the learner takes nothing or has to wait. Any exception ends the link. */
    default void onWaiting() {}

    /** Called exactly once, whether or not it was written, on some thread of the port. */
    void close();
}
