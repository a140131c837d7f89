/**
 * Everything that survives the process, in the file formats of ZooKeeper 3.9 (specification, chapter Storage).
 *
 * <p>The subpackages are layered: {@code io}, then {@code log} and {@code snapshot}, then {@code recovery}, then {@code
 * transfer}. Only {@code transfer} uses {@code zab}.
 */
package io.paddock.server.storage;
