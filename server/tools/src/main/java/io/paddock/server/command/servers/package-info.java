/** The options for servers, TLS and credentials that the subcommands share. They lead to the classes of {@code remote}. */
package io.paddock.server.command.servers;
