/**
 * Changes a server's files on behalf of a command. All files are checked first and keep their permissions. An error message describes the
 * state in which a failure has left them. {@link FileChanges} changes configuration files, and {@link DataReplacement} replaces the data
 * files.
 *
 * <p><b>Owner:</b> the calling thread. <b>Uses:</b> {@code storage}, {@code common}.
 */
package io.paddock.server.storage.files;
