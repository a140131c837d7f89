/**
 * The server's persistent data, in the file formats of ZooKeeper 3.9 (specification, chapter Storage).
 *
 * <p>This package abstracts the file system. {@link Disk} is the only interface to it: {@link FileDisk} in production, an in-memory disk in
 * tests. The public API of the testing kit names these types, so they must not move.
 *
 * <p>The subpackages are layered on it: {@code io}, then {@code log} and {@code snapshot}, then {@code recovery}, then {@code transfer}. Only {@code
 * transfer} uses {@code zab}.
 */
package io.paddock.server.storage;
