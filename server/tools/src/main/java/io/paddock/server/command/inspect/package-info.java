/**
 * {@code paddock inspect}: reports the contents of a stopped server's directories, and which of several servers has the newest data.
 *
 * <p>It reads the files with the readers that recovery uses, one record at a time. It builds no tree, takes no lock and writes nothing.
 */
package io.paddock.server.command.inspect;
