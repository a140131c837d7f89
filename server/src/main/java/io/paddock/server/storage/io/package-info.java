/**
 * File system access for the other storage packages, and the errors that they report to the operator.
 *
 * <p>{@link Disk} is the only interface to the file system: {@link FileDisk} in production, an in-memory disk in tests.
 * {@link UncachedFile} adds direct I/O. {@link TrailingWork} fsyncs a long file in the background.
 *
 * <p><b>Owner:</b> an open file belongs to one thread. <b>Uses:</b> no other package.
 */
package io.paddock.server.storage.io;
