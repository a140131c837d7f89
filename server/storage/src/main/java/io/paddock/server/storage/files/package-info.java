/**
 * How a command changes a server's files: it checks all of them first, keeps their permissions, and says what state a failure leaves.
 * {@link FileChanges} does that for configuration files, and {@link DataReplacement} for the data.
 *
 * <p><b>Owner:</b> the calling thread. <b>Uses:</b> {@code storage}, {@code common}.
 */
package io.paddock.server.storage.files;
