/**
 * The server's persistent data, in the file formats of ZooKeeper 3.9 (specification, chapter Storage).
 *
 * <p>This package abstracts the file system. Logs and snapshots are read and written through {@link Disk}. Production uses
 * {@link FileDisk}, and tests use an in-memory disk. The public API of the testing kit names these types, so they must not move.
 *
 * <p>The subpackages are layered on it: {@code io}, then {@code log} and {@code snapshot}, then {@code markers}, then {@code recovery}, then {@code transfer}.
 * Only {@code transfer} uses {@code zab}.
 */
package io.paddock.server.storage;
