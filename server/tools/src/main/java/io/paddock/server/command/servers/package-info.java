/** The options for servers, TLS and credentials that the subcommands share. They configure the classes in {@code remote}. */
package io.paddock.server.command.servers;
