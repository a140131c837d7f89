/**
 * Snapshot files. {@link SnapshotWriter} and {@link SnapshotReader} move a whole tree to and from a file, with optional
 * {@link Compression}. {@link SnapshotDraft} writes a leader's snapshot to a file while it arrives.
 *
 * <p><b>Owner:</b> the snapshot thread owns {@link SnapshotWriter}. <b>Uses:</b> {@code io}, {@code tree}.
 */
package io.paddock.server.storage.snapshot;
