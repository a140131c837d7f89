/**
 * Streams and file names for the other storage packages, and the errors that they report to the operator. {@link BackgroundFileWork} fsyncs a long file in
 * the background.
 *
 * <p><b>Owner:</b> an open file belongs to one thread. <b>Uses:</b> {@code storage}.
 */
package io.paddock.server.storage.io;
