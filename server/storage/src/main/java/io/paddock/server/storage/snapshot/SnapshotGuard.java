package io.paddock.server.storage.snapshot;

import java.io.IOException;

/** Decides whether a snapshot may use disk space. An exception aborts the snapshot. Called by the thread that writes the snapshot. */
public interface SnapshotGuard {

    SnapshotGuard NONE = new SnapshotGuard() {};

    default void beforeSnapshot() throws IOException {}

    default void beforeWrite(int bytes) throws IOException {}

    /** Called once for each {@link #beforeSnapshot} that has returned normally. */
    default void afterSnapshot(boolean complete) {}
}
