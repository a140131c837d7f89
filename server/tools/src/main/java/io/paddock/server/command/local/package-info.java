/** The commands that act on the files or the process of this machine's server. Each runs on the main thread. */
package io.paddock.server.command.local;
